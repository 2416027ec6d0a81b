package config_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
)

func TestOnlySwitchableRulesCanBeSwitchedOff(t *testing.T) {
	if _, err := config.Parse([]config.Pair{{Key: "off", Value: "leader-completeness"}}); err == nil {
		t.Error("a safety check can be switched off")
	}
}

func TestTheCompactionIntervalIsLimited(t *testing.T) {
	cfg, err := config.Parse([]config.Pair{{Key: "auto-compaction", Value: "article"}})
	if err != nil {
		t.Fatal(err)
	}
	cfg.AutoCompaction.Every = script.TimeMax + 1
	if cfg.Validate() == nil {
		t.Error("an interval longer than any run is accepted")
	}
}
