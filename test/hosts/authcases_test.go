package hosts

import "strings"

// The differential tests in test/oracle send random requests to a healthy cluster. These cases add time and faults.

const (
	asRoot = "--user root:tulip "
	asShop = "--user shop:fern "

	cheapPasswords = "--bcrypt-cost 4 " // On a busy machine, a login at the default cost outlasts the dial timeout.
)

// addUsers turns authentication on, with a user who may read and write under /orders/.
func addUsers(url string) string {
	var lines []string
	for _, args := range []string{"user add root:tulip", "user add shop:fern", "role add app",
		"role grant-permission app readwrite /orders/ --prefix", "user grant-role shop app", "auth enable"} {
		lines = append(lines, "etcdctl --command-timeout 1m --endpoints "+url+" "+args+" > /dev/null 2>&1")
	}
	return strings.Join(lines, "\n") + "\n"
}

// tryUsers shows whether a member enforces what addUsers has set up.
func tryUsers(url string) string {
	return strings.Join([]string{
		etcdctl(url, asRoot+"auth status"),
		etcdctl(url, asShop+"put /orders/1 new"),
		etcdctl(url, asShop+"put /billing/plan free"),
		etcdctl(url, "get /orders/1"),
	}, "\n") + "\n"
}

const (
	getToken = `token=$(curl -s -d '{"name":"shop","password":"fern"}' ` + plainURL +
		"/v3/auth/authenticate | jq -r .token)\n"
	useToken = `echo == token; curl -s -H "Authorization: $token" -d '{"key":"L29yZGVycy8x"}' ` + plainURL +
		`/v3/kv/range | jq -r '.message // "accepted"'` + "\n"
	stopLast = "kill $!; wait $! 2> /dev/null\n"
)

func startAlone(flags string) string {
	return "etcd " + cheapPasswords + flags + " 2> log &\n" + await("grep -q 'published local' log") + "sleep 1\n"
}

func authCases() []certCase {
	const first, third = "127.0.0.1:1379", "127.0.0.1:3379"
	withUsers := startAlone("") + addUsers(plainURL)
	fewEntries := cheapPasswords + "--snapshot-count 4 --snapshot-catchup-entries 1"

	return []certCase{
		{"users survive a crash",
			withUsers + "kill -9 $!; wait $! 2> /dev/null\n" + startAlone("") + tryUsers(plainURL)},
		{"users survive a restore",
			withUsers + "etcdctl " + asRoot + "snapshot save s.db > /dev/null 2>&1\n" +
				etcdctl(plainURL, asShop+"snapshot save t.db 2>&1 | grep -v info") + "\n" +
				etcdctl(plainURL, asRoot+"user delete shop") + "\n" + stopLast +
				"etcdutl snapshot restore s.db --data-dir restored > /dev/null 2>&1\n" +
				startAlone("--data-dir restored") + tryUsers(plainURL)},
		{"users arrive in a snapshot",
			peer(1, "http", fewEntries) + peer(2, "http", fewEntries) + await("grep -q 'published local' log1") +
				addUsers(first) +
				"for i in $(seq 12); do etcdctl --endpoints " + first + " " + asRoot + "put filler $i > /dev/null; done\n" +
				peer(3, "http", "") + await("grep -q 'published local' log3") + tryUsers(third) +
				"echo == log; grep -o '\"applied snapshot' log3 || true\n"},
		{"logging in needs a quorum",
			peer(2, "http", cheapPasswords) + "second=$!\n" + peer(1, "http", cheapPasswords) +
				await("grep -q 'published local' log1") +
				addUsers(first) + "kill -9 $second; wait $second 2> /dev/null; sleep 5\n" +
				etcdctl(first, asShop+"get /orders/1 --consistency s") + "\n"},
		{"an idle token expires",
			startAlone("--auth-token-ttl 10") + addUsers(plainURL) + getToken +
				strings.Repeat("sleep 4\n"+useToken, 4) + "sleep 15\n" + useToken},
		{"a restart forgets tokens",
			withUsers + getToken + useToken + "sleep 2\n" + stopLast + startAlone("") + useToken},
		{"a new password revokes tokens",
			withUsers + getToken + useToken +
				"echo moss | etcdctl " + asRoot + "user passwd shop --interactive=false\n" + useToken},
		{"a watch outlives its permission",
			withUsers + "etcdctl " + asShop + "watch /orders/1 --rev 1 > seen &\n" +
				etcdctl(plainURL, asRoot+"put /orders/1 new") + "\n" + await("grep -q new seen") +
				etcdctl(plainURL, asRoot+"user revoke-role shop app") + "\n" +
				etcdctl(plainURL, asRoot+"put /orders/1 paid") + "\n" + await("grep -q paid seen") +
				etcdctl(plainURL, asShop+"watch /orders/1") + "\necho == watch; cat seen\n"},
	}
}
