package still

import (
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/web/internal/narrate/report"
)

// Report has the narrator word the closing report of `etcdscope cluster`.
func Report(f *evidence.Findings) evidence.Report { return report.Of(f) }
