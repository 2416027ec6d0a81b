package server

import (
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"github.com/prometheus/client_golang/prometheus/promhttp"
)

// metrics is a server's Prometheus registry.
type metrics struct{ registry *prometheus.Registry }

func newMetrics(rooms *classes) metrics {
	registry := prometheus.NewRegistry()
	registry.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	promauto.With(registry).NewGaugeFunc(prometheus.GaugeOpts{
		Name: "etcdscope_class_pages", Help: "Pages that are connected to a class.",
	}, func() float64 { return float64(rooms.connections()) })
	promauto.With(registry).NewCounterFunc(prometheus.CounterOpts{
		Name: "etcdscope_class_save_failures_total", Help: "Attempts to store a class that failed.",
	}, func() float64 { return float64(rooms.saveFailures.Load()) })
	return metrics{registry}
}

// instrument counts and times the requests to h.
func (m metrics) instrument(h http.Handler) http.Handler {
	count := promauto.With(m.registry).NewCounterVec(prometheus.CounterOpts{
		Name: "etcdscope_site_requests_total", Help: "API requests, by method and status code.",
	}, []string{"method", "code"})
	duration := promauto.With(m.registry).NewHistogramVec(prometheus.HistogramOpts{
		Name: "etcdscope_site_request_duration_seconds", Help: "Duration of API requests.", Buckets: prometheus.DefBuckets,
	}, []string{"method"})
	return promhttp.InstrumentHandlerDuration(duration, promhttp.InstrumentHandlerCounter(count, h))
}

func (m metrics) handler() http.Handler {
	return promhttp.InstrumentMetricHandler(m.registry, promhttp.HandlerFor(m.registry, promhttp.HandlerOpts{}))
}
