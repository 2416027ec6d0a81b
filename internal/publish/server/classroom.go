package server

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"

	"github.com/etcdscope/etcdscope/web/site"
)

// Classroom returns the class of `etcdscope serve --classroom`, with links that start with home. It resumes the
// class of the previous start if that is still open, so the students' link survives a restart. The database holds
// only a hash of the teacher's key, so the key itself is kept in a file next to it.
func (s *Server) Classroom(ctx context.Context, home string) (site.Class, error) {
	file := s.config.Database + ".classroom"
	var c site.Class
	data, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return c, err
	}
	if json.Unmarshal(data, &c) == nil {
		room, teacher, err := s.classes.load(ctx, c.Code)
		if err != nil {
			return c, err
		}
		if room != nil && !room.Over() && teacher.Is(c.Key) {
			c.URL = home + "c/" + c.Code
			return c, nil
		}
	}
	c, err = site.OpenClass(ctx, s.classes, home)
	if err != nil {
		return c, err
	}
	data, err = json.Marshal(c)
	if err != nil {
		return c, err
	}
	return c, os.WriteFile(file, data, 0o600)
}
