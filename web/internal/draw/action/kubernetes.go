package action

import "fmt"

// KubernetesExample returns the script that starts a control plane with three pods, and then asks for a fourth. Each
// node has its own kubelet, and the components are spread over a run's clients, so that they can fail separately.
// Another API server starts beside each of some members.
func KubernetesExample(clients int, members []string) string {
	servers := ""
	for _, name := range members {
		servers += "apiserver add --endpoint " + name + "\n"
	}
	return fmt.Sprintf(`apiserver add
run until a1.ready within 10s
controller add controller-manager --client c%[1]d
controller add scheduler --client c%[1]d
controller add kubelet --nodes node1 --client c%[2]d
controller add kubelet --nodes node2 --client c%[2]d
controller add kubelet --nodes node3 --client c%[2]d
%[3]skubectl create deployment web --image=nginx --replicas=3
run 5s
kubectl scale deployment web --replicas=4`, min(clients, 2), min(clients, 3), servers)
}
