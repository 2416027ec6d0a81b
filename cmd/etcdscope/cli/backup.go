package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/etcdscope/etcdscope/internal/publish/server"
)

func backup(args []string, s Streams) int {
	database, file, err := parseBackupArgs("backup", args, s)
	if err != nil {
		return usageError("backup", err, s)
	}
	if err := server.Backup(context.Background(), database, file); err != nil {
		return failure("backup", err, s)
	}
	_, _ = fmt.Fprintf(s.Out, "Backed up %s to %s\n", database, file)
	return ok
}

func restore(args []string, s Streams) int {
	database, file, err := parseBackupArgs("restore", args, s)
	if err != nil {
		return usageError("restore", err, s)
	}
	previous, err := server.Restore(context.Background(), database, file)
	if previous != "" {
		_, _ = fmt.Fprintf(s.Out, "Moved the previous database to %s\n", previous)
	}
	if errors.Is(err, server.ErrInUse) {
		err = fmt.Errorf("%w\nStop the server, then try again", err)
	}
	if err != nil {
		return failure("restore", err, s)
	}
	_, _ = fmt.Fprintf(s.Out, "Restored %s from %s\n", database, file)
	return ok
}

func parseBackupArgs(command string, args []string, s Streams) (database, file string, err error) {
	f := flags(command, s)
	data := dataFlag(f)
	rest, err := parseWithEnvironment(f, args, s)
	if err != nil {
		return "", "", err
	}
	if len(rest) != 1 {
		return "", "", errors.New("name exactly one backup file")
	}
	database, err = databaseFile(*data)
	return database, rest[0], err
}
