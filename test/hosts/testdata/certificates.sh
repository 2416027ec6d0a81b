# Issues the files for the matrix of certificate faults. It runs unchanged in bash and in the simulator.
while read name cn issuer days names usages; do
  openssl req -new -newkey rsa:2048 -nodes -keyout $name.key -subj /CN=$cn -out csr
  echo subjectKeyIdentifier=hash > ext
  [ $names = - ] || echo subjectAltName=$names >> ext
  if [ $usages = ca ]; then echo basicConstraints=CA:TRUE; else echo extendedKeyUsage=$usages; fi >> ext
  signer="-CA $issuer.crt -CAkey $issuer.key -CAcreateserial"
  [ $issuer != self ] || signer="-signkey $name.key"
  openssl x509 -req -in csr $signer -days $days -extfile ext -out $name.crt
done <<EOF
ca          ca        self   99 -                   ca
other       other     self   99 -                   ca
twin        ca        self   99 -                   ca
old         old       self   -1 -                   ca
middle      middle    ca     99 -                   ca
good        good      ca     9  IP:127.0.0.1        serverAuth,clientAuth
root        root      ca     9  IP:127.0.0.1        serverAuth,clientAuth
wrong-ca    good      other  9  IP:127.0.0.1        serverAuth,clientAuth
twin-ca     good      twin   9  IP:127.0.0.1        serverAuth,clientAuth
old-ca      good      old    9  IP:127.0.0.1        serverAuth,clientAuth
no-chain    good      middle 9  IP:127.0.0.1        serverAuth,clientAuth
self-signed good      self   9  IP:127.0.0.1        serverAuth,clientAuth
wrong-ip    good      ca     9  IP:127.9.9.9        serverAuth,clientAuth
wrong-dns   good      ca     9  DNS:etcd.invalid    serverAuth,clientAuth
localhost   good      ca     9  DNS:localhost       serverAuth,clientAuth
no-names    localhost ca     9  -                   serverAuth,clientAuth
server-only good      ca     9  IP:127.0.0.1        serverAuth
client-only good      ca     9  IP:127.0.0.1        clientAuth
all-wrong   good      other  -1 IP:127.9.9.9        clientAuth
EOF

# good and expired share a key, so that replacing one with the other never leaves a mismatched pair.
cp good.key expired.key
printf 'subjectAltName=IP:127.0.0.1\n' > ext
openssl req -new -key good.key -subj /CN=good -out csr
openssl x509 -req -in csr -CA ca.crt -CAkey ca.key -CAcreateserial -days -1 -extfile ext -out expired.crt

cat no-chain.crt middle.crt > chain.crt; cp no-chain.key chain.key
cat ca.crt other.crt old.crt > bundle.crt
cp good.crt mismatched.crt; cp root.key mismatched.key
cp good.key swapped.crt; cp good.crt swapped.key
echo hello > junk.crt; cp good.key junk.key
cp good.crt live.crt; cp good.key live.key; cp ca.crt live-ca.crt
