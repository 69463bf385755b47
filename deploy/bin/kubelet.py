#!/usr/bin/python3
"""Runs the pods that a real control plane wants, as pods.py does it with those of a rendered chart.

usage: kubelet.py CHART.yaml IMAGE.tar

Takes the pods in the namespace "keys" from the API server that KUBECONFIG names, and tells it how they
are, until SIGTERM. It needs root. deploy/bin/control-plane starts it.
"""

import base64
import datetime
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time

from pods import NAMESPACE, Chart, Image, Machine, answers, say, write

# By which clients reach any node.
SERVICE = f"quorumkeep.{NAMESPACE}.svc"
EXTERNAL_DOMAIN = "pods.test"
# How many addresses there are for the pods of each StatefulSet.
MOST_PODS = 5


def kubectl(*arguments, content=None):
    command = [os.environ.get("KUBECTL", "kubectl"), "--namespace", NAMESPACE, *arguments]
    return subprocess.run(command, check=True, input=content, stdout=subprocess.PIPE).stdout


def objects(kind):
    return json.loads(kubectl("get", kind, "--output", "json"))["items"]


class Kubelet:
    def __init__(self, chart, machine):
        self.machine = machine
        self.networks = {}
        for each in chart.all("StatefulSet"):
            name = each["metadata"]["name"]
            for number in range(MOST_PODS):
                pod = f"{name}-{number}"
                # The service leads to all nodes, and those that are not ready refuse the connection.
                names = [f"{pod}.{each['spec']['serviceName']}.{NAMESPACE}.svc", f"{pod}.{EXTERNAL_DOMAIN}", SERVICE]
                is_witness = name == "witness"
                self.networks[pod] = machine.add_network(*([f"{name}.example.org"] if is_witness else names))
                if is_witness:
                    break
        self.network_of_others = machine.add_network("other")[0]
        self.processes = {}
        self.jobs = {}
        self.reported = {}
        self.begun = set()
        # The address of this machine in the network of the pods.
        machine.kubernetes = {"KUBERNETES_SERVICE_HOST": "10.77.0.1", "KUBERNETES_SERVICE_PORT": "26443"}
        # For the processes of a scenario that run outside Kubernetes.
        outside = [f"{name}.example.org" for name in ("vault", "login", "kafka-1", "kafka-2", "kafka-3")]
        machine.hosts += f"10.77.0.1 outside.test {' '.join(outside)}\n"
        for secret, files in machine.secrets.items():
            for name, content in files.items():
                write(f"secrets/{secret}/{name}", content, 0o400)
        write("./hosts", machine.hosts.encode(), 0o644)
        self.issued = machine.secrets

    def look(self):
        """Does once what the API server wants."""
        for pod in objects("pods"):
            name = pod["metadata"]["name"]
            uid = pod["metadata"]["uid"]
            if "deletionTimestamp" in pod["metadata"]:
                self.end(name, pod["metadata"]["deletionGracePeriodSeconds"])
            elif uid not in self.begun:
                self.mount()
                claims = [each.get("persistentVolumeClaim") for each in pod["spec"]["volumes"]]
                if any(each and each["claimName"] not in self.machine.claims for each in claims):
                    continue
                self.bind(name)
                # Binding adds the zone of the host.
                bound = json.loads(kubectl("get", "pod", name, "--output", "json"))
                self.machine.labels[name] = bound["metadata"].get("labels", {})
                self.begun.add(uid)
                if pod["spec"]["restartPolicy"] == "Never":
                    self.jobs[name] = pod["spec"].get("initContainers", []) + pod["spec"]["containers"]
                    self.run_once(pod)
                else:
                    self.begin(pod)
            elif name in self.jobs:
                self.run_once(pod)
            elif name in self.processes:
                self.report(pod)
        self.update_config_maps()

    def update_config_maps(self):
        """Only the witness reads a ConfigMap again while it runs."""
        if "witness-0" in self.processes:
            self.mount()
            self.machine.volume("witness-0", {"name": "trust", "configMap": {"name": "witness"}})

    def mount(self):
        """Asks what is in the volumes now. A new claim of the same name has another disk."""
        self.machine.maps = {each["metadata"]["name"]: each.get("data", {}) for each in objects("configmaps")}
        self.machine.claims = {
            each["metadata"]["name"]: f"{each['metadata']['name']}.{each['metadata']['uid']}"
            for each in objects("persistentvolumeclaims")
            if "deletionTimestamp" not in each["metadata"]
        }
        self.machine.secrets = self.issued | {
            each["metadata"]["name"]: {key: base64.b64decode(value) for key, value in each["data"].items()}
            for each in objects("secrets")
        }

    def begin(self, pod, container=None):
        name = pod["metadata"]["name"]
        say(f"{name} starts")
        container = container or pod["spec"]["containers"][0]
        account = pod["spec"]["serviceAccountName"]
        for volume in pod["spec"]["volumes"]:
            for source in volume.get("projected", {}).get("sources", []):
                if audience := source.get("serviceAccountToken", {}).get("audience"):
                    self.machine.tokens[audience] = kubectl("create", "token", account, "--audience", audience)
        with open(os.environ["KUBERNETES_CA"], "rb") as authority:
            self.machine.account = {
                "token": kubectl("create", "token", account, "--duration=1h"),
                "ca.crt": authority.read(),
                "namespace": NAMESPACE.encode(),
            }
        network = self.networks[name][0] if name in self.networks else self.network_of_others
        self.processes[name] = self.machine.start(name, network, pod["spec"], container)

    def end(self, name, grace):
        self.jobs.pop(name, None)
        process = self.processes.pop(name, None)
        self.reported.pop(name, None)
        if process:
            process.terminate()
            try:
                process.wait(grace)
            except subprocess.TimeoutExpired:
                # The shutdown of a node must fit into the grace period of the chart.
                if grace > 1:
                    raise
                process.kill()
                process.wait(60)
            say(f"{name} has stopped")
        kubectl("delete", "pod", name, "--force", "--grace-period=0", "--ignore-not-found")

    def run_once(self, pod):
        """Runs the containers one after the other, until one fails."""
        name = pod["metadata"]["name"]
        code = self.processes[name].poll() if name in self.processes else 0
        if code == 0 and self.jobs[name]:
            self.begin(pod, self.jobs[name].pop(0))
        elif code is not None:
            container = pod["spec"]["containers"][0]
            ended = {"name": container["name"], "image": container["image"], "state": {"terminated": {"exitCode": code}}}
            self.patch(name, {"phase": "Failed" if code else "Succeeded", "containerStatuses": [ended]})
            del self.jobs[name], self.processes[name]
            shutil.rmtree(f"{self.machine.directory}/{name}")

    def report(self, pod):
        name = pod["metadata"]["name"]
        if name not in self.networks:
            # The backup follower has no probe, and exits if it is refused.
            if self.processes[name].poll() is not None and time.monotonic() > self.reported.get(name, 0):
                self.reported[name] = time.monotonic() + 30
                self.begin(pod)
            return
        if self.processes[name].poll() is not None:
            now = json.loads(kubectl("get", "pod", name, "--output", "json", "--ignore-not-found") or "{}")
            if now and "deletionTimestamp" not in now["metadata"]:
                series, ordinal = name.rsplit("-", 1)
                if int(ordinal) < int(kubectl("get", "statefulset", series, "--output", "jsonpath={.spec.replicas}")):
                    raise SystemExit(f"{name} has ended by itself; see its log")
                self.patch(name, {"conditions": [{"type": "Ready", "status": "False"}]})
            return
        container = pod["spec"]["containers"][0]
        address = self.networks[name][1]
        if probe := container["readinessProbe"].get("httpGet"):
            ready = answers(f"http://{address}:7445{probe['path']}")
        else:
            with socket.socket() as connection:
                ready = connection.connect_ex((address, container["ports"][0]["containerPort"])) == 0
        if self.reported.get(name) == ready:
            return
        now = datetime.datetime.utcnow().strftime("%Y-%m-%dT%H:%M:%SZ")
        state = {"status": str(ready), "lastTransitionTime": now}
        status = {
            "phase": "Running",
            "podIP": address,
            "podIPs": [{"ip": address}],
            "conditions": [{"type": "Ready", **state}, {"type": "ContainersReady", **state}],
            "containerStatuses": [
                {
                    "name": container["name"],
                    "image": container["image"],
                    "imageID": "",
                    "ready": ready,
                    "restartCount": 0,
                    "state": {"running": {"startedAt": now}},
                }
            ],
        }
        self.patch(name, status)
        self.reported[name] = ready

    def bind(self, name):
        """Does the part of the scheduler. If the scenario has made hosts, pods get them in turn."""
        hosts = [each["metadata"]["name"] for each in objects("nodes")] or ["this-machine"]
        target = {"apiVersion": "v1", "kind": "Node", "name": hosts[ord(name[-1]) % len(hosts)]}
        binding = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": name}, "target": target}
        path = f"/api/v1/namespaces/{NAMESPACE}/pods/{name}/binding"
        kubectl("create", "--raw", path, "--filename", "-", content=json.dumps(binding).encode())

    @staticmethod
    def patch(name, status):
        change = json.dumps({"status": status})
        kubectl("patch", "pod", name, "--subresource=status", "--type=merge", "--patch", change)

    def close(self):
        for process in self.processes.values():
            process.terminate()
        for process in self.processes.values():
            process.wait(60)


def main():
    if len(sys.argv) != 3:
        raise SystemExit(__doc__)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    chart = Chart(sys.argv[1])
    directory = tempfile.mkdtemp(prefix="pods-", dir=os.getcwd())
    os.chmod(directory, 0o755)
    machine = Machine(chart, Image(sys.argv[2], f"{directory}/image"), directory)
    say(f"the logs of the pods are in {directory}")
    kubelet = Kubelet(chart, machine)
    try:
        while True:
            try:
                kubelet.look()
            except subprocess.CalledProcessError as error:
                say(f"will retry, because the pod may have been deleted meanwhile: {error}")
            time.sleep(1)
    finally:
        kubelet.close()
        machine.close()


if __name__ == "__main__":
    main()
