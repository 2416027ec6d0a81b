# Where the directories and files of older-files.txt are now.
s|^internal/runner/|internal/headless/runner/|
s|^internal/swarm/|internal/headless/swarm/|
s|^internal/lessons/|internal/headless/lessons/|
s|^internal/build/|internal/publish/build/|
s|^internal/wasmstrip/|internal/publish/wasmstrip/|
s|^internal/kubetest/|internal/testkit/kubetest/|
s|^internal/recording/|internal/testkit/recording/|
s|^internal/scripted/|internal/testkit/scripted/|
s|^internal/sitetest/|internal/testkit/sitetest/|
s|^internal/classtest/|internal/testkit/classtest/|
s|^internal/serve/|internal/publish/assets/|
s|^internal/tidy/|test/tidy/|
s|^core/monitor/metrics_test.go|core/monitor/transcripts/metrics_test.go|
