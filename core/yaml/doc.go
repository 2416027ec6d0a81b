// Package yaml converts between YAML and core/json's values the way kubectl does. It adapts go.yaml.in/yaml/v2, the
// version under sigs.k8s.io/yaml, so `yes` is true and 010 is 8. test/oracle/yaml compares the two adapters.
//
// The library works with Go maps and floats. Neither leaves this package: keys are sorted before they are looked at,
// and a float is only parsed and printed, never computed with.
package yaml
