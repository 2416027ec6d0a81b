package config_test

import (
	"errors"
	"fmt"

	"github.com/etcdscope/etcdscope/core/config"
)

// What is not named keeps its default; what is out of its limits is refused.
func ExampleParse() {
	c, err := config.Parse([]config.Pair{{Key: "members", Value: "5"}, {Key: "seed", Value: "7"}})
	fmt.Println(c.Members, c.Seed, c.Preset, err)
	_, err = config.Parse([]config.Pair{{Key: "members", Value: "0"}})
	fmt.Println(errors.Is(err, config.ErrInvalid))
	// Output:
	// 5 7 etcd <nil>
	// true
}
