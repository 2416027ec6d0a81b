// double-deposit: two tellers add to one balance with compare-and-swap, and record the number of their latest deposit.
// A transaction that times out or loses its connection may have been committed all the same. The faulty version assumes
// that it was not, reads the new balance and adds the amount a second time. The corrected version first checks whether
// the deposit is already recorded. Both exit 1 if the balance does not match the number of deposits.
//
// In the reports, the client library repeats the transaction. clientv3 does not, so here the application does.
//
// Report: https://github.com/etcd-io/jetcd/issues/1444
// How it was found: https://github.com/etcd-io/etcd/issues/14890

package main

import (
	"context"
	"log"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	accountPrefix = "/account/"
	balanceKey    = accountPrefix + "balance"
	depositAmount = 10
)

func doubleDeposit(ctx context.Context, fixed bool) {
	go runTeller(ctx, connect(firstMachine), accountPrefix+"tellers/north", fixed)
	runTeller(ctx, connect(secondMachine), accountPrefix+"tellers/south", fixed)
}

// runTeller makes one deposit after another, continuing from the last one that is recorded under its key.
func runTeller(ctx context.Context, client *clientv3.Client, teller string, fixed bool) {
	number := 0
	retry(ctx, "read the account", func(ctx context.Context) error {
		current, err := readAccount(ctx, client)
		number = current.deposits[teller]
		return err
	})
	for sleep(ctx, 100*time.Millisecond) {
		number++
		retry(ctx, "deposit", func(ctx context.Context) error {
			return deposit(ctx, client, teller, number, fixed)
		})
	}
}

// deposit adds to the balance, and starts over if the other teller changes it first.
func deposit(ctx context.Context, client *clientv3.Client, teller string, number int, fixed bool) error {
	for {
		current, err := readAccount(ctx, client)
		if err != nil {
			return err
		}
		current.audit()
		// The bug: the faulty version does not check whether an earlier attempt was committed.
		if fixed && current.deposits[teller] == number {
			return nil
		}
		result, err := client.Txn(ctx).
			If(clientv3.Compare(clientv3.ModRevision(balanceKey), "=", current.revision)).
			Then(
				clientv3.OpPut(balanceKey, strconv.Itoa(current.balance+depositAmount)),
				clientv3.OpPut(teller, strconv.Itoa(number)),
			).
			Commit()
		if err != nil || result.Succeeded {
			return err
		}
	}
}

// account is a consistent snapshot of the balance and the tellers' records.
type account struct {
	balance  int
	revision int64          // The revision at which the balance last changed.
	deposits map[string]int // The number of each teller's latest deposit.
}

func readAccount(ctx context.Context, client *clientv3.Client) (account, error) {
	list, err := client.Get(ctx, accountPrefix, clientv3.WithPrefix())
	if err != nil {
		return account{}, err
	}
	current := account{deposits: map[string]int{}}
	for _, kv := range list.Kvs {
		value, err := strconv.Atoi(string(kv.Value))
		if err != nil {
			return account{}, err
		}
		if string(kv.Key) == balanceKey {
			current.balance = value
			current.revision = kv.ModRevision
		} else {
			current.deposits[string(kv.Key)] = value
		}
	}
	return current, nil
}

// audit exits if the deposits do not add up to the balance.
func (a account) audit() {
	count := 0
	for _, number := range a.deposits {
		count += number
	}
	if a.balance != count*depositAmount {
		log.Fatalf("the balance is %d after %d deposits of %d", a.balance, count, depositAmount)
	}
}
