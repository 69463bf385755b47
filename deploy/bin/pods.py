#!/usr/bin/python3
"""Runs the pods of the chart without Kubernetes, and tries what an operator does with them.

usage: pods.py CHART.yaml IMAGE.tar

CHART.yaml is what "helm template" prints, and IMAGE.tar what "docker load" takes. Each pod is a process
with a network, mounts, a user and an environment of its own, as the chart says. This script does the
part of the kubelet, of cert-manager and of the DNS. It needs root.
"""

import datetime
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tarfile
import tempfile
import time
import urllib.error
import urllib.request

import yaml
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

NAMESPACE = "keys"
USER = 65532
PATIENCE = 180
USAGES = {"server auth": ExtendedKeyUsageOID.SERVER_AUTH, "client auth": ExtendedKeyUsageOID.CLIENT_AUTH}


class Chart:
    """The objects that the chart consists of."""

    def __init__(self, file):
        with open(file, encoding="utf-8") as text:
            self.objects = [each for each in yaml.safe_load_all(text) if each]

    def all(self, kind):
        return [each for each in self.objects if each["kind"] == kind]

    def secrets(self):
        """All secrets: those that cert-manager would make, and the passphrase."""
        certificates = [each["spec"] for each in self.all("Certificate")]
        authorities = {each["secretName"]: Authority(each) for each in certificates if each.get("isCA")}
        issuers = {
            each["metadata"]["name"]: authorities[each["spec"]["ca"]["secretName"]]
            for each in self.all("Issuer")
            if "ca" in each["spec"]
        }
        secrets = {"quorumkeep-passphrase": {"passphrase": b"only for this test\n"}}
        for spec in certificates:
            if not spec.get("isCA"):
                secrets[spec["secretName"]] = issuers[spec["issuerRef"]["name"]].issue(spec)
        return secrets


def key_usage(digital_signature=False, key_encipherment=False, key_cert_sign=False):
    return x509.KeyUsage(
        digital_signature=digital_signature,
        key_encipherment=key_encipherment,
        key_cert_sign=key_cert_sign,
        content_commitment=False,
        data_encipherment=False,
        key_agreement=False,
        crl_sign=False,
        encipher_only=False,
        decipher_only=False,
    )


class Authority:
    """Issues certificates as cert-manager does."""

    def __init__(self, spec):
        self.key = ec.generate_private_key(ec.SECP256R1())
        self.name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, spec["commonName"])])
        self.certificate = (
            self.builder(self.name, self.key)
            .add_extension(x509.BasicConstraints(True, None), True)
            .add_extension(key_usage(digital_signature=True, key_encipherment=True, key_cert_sign=True), True)
            .add_extension(x509.SubjectKeyIdentifier.from_public_key(self.key.public_key()), False)
            .sign(self.key, hashes.SHA256())
        )

    def builder(self, subject, key):
        now = datetime.datetime.utcnow()
        return (
            x509.CertificateBuilder()
            .subject_name(subject)
            .issuer_name(self.name)
            .public_key(key.public_key())
            .serial_number(x509.random_serial_number())
            .not_valid_before(now - datetime.timedelta(minutes=5))
            .not_valid_after(now + datetime.timedelta(days=300))
        )

    def issue(self, spec):
        key = ec.generate_private_key(ec.SECP256R1())
        names = [x509.DNSName(each) for each in spec.get("dnsNames", [])]
        names += [x509.UniformResourceIdentifier(each) for each in spec.get("uris", [])]
        usages = [USAGES[each] for each in spec["usages"] if each in USAGES]
        builder = self.builder(x509.Name([]), key)
        if "digital signature" in spec["usages"]:
            builder = builder.add_extension(key_usage(digital_signature=True), True)
        certificate = (
            builder.add_extension(x509.SubjectAlternativeName(names), True)
            .add_extension(x509.ExtendedKeyUsage(usages), False)
            .add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(self.key.public_key()), False)
            .sign(self.key, hashes.SHA256())
        )
        pem = serialization.Encoding.PEM
        return {
            "tls.crt": certificate.public_bytes(pem),
            "tls.key": key.private_bytes(
                pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
            ),
            "ca.crt": self.certificate.public_bytes(pem),
        }


class Image:
    """The files of an image, and how it is started."""

    def __init__(self, file, directory):
        self.root = directory
        with tarfile.open(file) as image:
            manifest = json.load(image.extractfile("manifest.json"))[0]
            config = json.load(image.extractfile(manifest["Config"]))["config"]
            for layer in manifest["Layers"]:
                with tarfile.open(fileobj=image.extractfile(layer)) as files:
                    files.extractall(directory)
        self.entrypoint = config["Entrypoint"]
        self.environment = dict(each.split("=", 1) for each in config["Env"])
        self.user = config["User"]


class Machine:
    """Starts containers."""

    def __init__(self, chart, image, directory):
        self.image = image
        self.directory = directory
        self.secrets = chart.secrets()
        self.maps = {each["metadata"]["name"]: each.get("data", {}) for each in chart.all("ConfigMap")}
        # The disks of volume claims, where they are not called like these.
        self.claims = {}
        self.hosts = "127.0.0.1 localhost\n"
        # What pods need to talk to the API server, if there is one.
        self.account = {}
        self.kubernetes = {}
        self.tokens = {}
        self.labels = {}
        self.networks = []
        run("ip link add qk-pods type bridge")
        run("ip address add 10.77.0.1/24 dev qk-pods")
        run("ip link set qk-pods up")

    def close(self):
        for network in self.networks:
            run(f"ip netns delete {network}")
        run("ip link delete qk-pods")

    def add_network(self, *names):
        """Gives a pod an address, and tells everybody its names."""
        number = len(self.networks)
        network = f"qk-pod-{number}"
        address = f"10.77.0.{10 + number}"
        run(f"ip netns add {network}")
        self.networks.append(network)
        run(f"ip link add qk-pod-{number} type veth peer name eth0 netns {network}")
        run(f"ip link set qk-pod-{number} master qk-pods up")
        run(f"ip -n {network} address add {address}/24 dev eth0")
        run(f"ip -n {network} link set eth0 up")
        run(f"ip -n {network} link set lo up")
        self.hosts += f"{address} {' '.join(names)}\n"
        return network, address

    def start(self, pod, network, spec, container):
        """Starts a container, and returns its process."""
        home = f"{self.directory}/{pod}"
        root = f"{home}/{container['name']}"
        # Places for the mounts, because the image has none.
        places = f"{home}/places"
        write(f"{places}/etc/hosts", self.hosts.encode(), 0o644)
        # A name may have several addresses.
        write(f"{places}/etc/host.conf", b"multi on\n", 0o644)
        volumes = {each["name"]: self.volume(pod, each) for each in spec["volumes"]}
        script = f"set -e\nPATH=$PATH:/bin\nmount -t overlay overlay -o lowerdir={places}:{self.image.root} {root}\n"
        for mount in container["volumeMounts"]:
            source = volumes.get(mount["name"]) or self.disk(pod)
            target = root + mount["mountPath"]
            os.makedirs(places + mount["mountPath"], exist_ok=True)
            script += f"mount --bind {source} {target}\n"
            if mount.get("readOnly"):
                script += f"mount -o remount,bind,ro {target}\n"
        for place in (f"{places}/proc", f"{places}/dev", root):
            os.makedirs(place, exist_ok=True)
        script += f"mount --rbind /dev {root}/dev\nmount -t proc proc {root}/proc\n"
        context = spec["securityContext"]
        user = f"{context['runAsUser']}:{context.get('runAsGroup', 0)}" if "runAsUser" in context else self.image.user
        script += f'exec /usr/sbin/chroot --userspec={user} --groups={USER} {root} "$@"'
        command = container.get("command", self.image.entrypoint) + container.get("args", [])
        with open(f"{self.directory}/{pod}.log", "ab") as log:
            return subprocess.Popen(
                ["/usr/sbin/ip", "netns", "exec", network]
                + ["/usr/bin/unshare", "--mount", "/bin/bash", "-c", script, "pod"]
                + command,
                env=self.environment(pod, container),
                stdout=log,
                stderr=log,
            )

    def environment(self, pod, container):
        """The variables of a container, as the kubelet resolves them."""
        variables = {**self.image.environment, **self.kubernetes}
        fields = {f"metadata.labels['{name}']": value for name, value in self.labels.get(pod, {}).items()}
        fields["metadata.name"] = pod
        for each in container.get("env", []):
            value = fields.get(each.get("valueFrom", {}).get("fieldRef", {}).get("fieldPath"), each.get("value", ""))
            variables[each["name"]] = re.sub(r"\$\((\w+)\)", lambda name: variables[name[1]], value)
        return variables

    def disk(self, name):
        """A volume that survives its pod. The kubelet gives a new one to the group of the pod."""
        path = f"{self.directory}/disks/{name}"
        if not os.path.exists(path):
            os.makedirs(path)
            os.chown(path, 0, USER)
            os.chmod(path, 0o2770)
        return path

    def volume(self, pod, volume):
        if "persistentVolumeClaim" in volume:
            claim = volume["persistentVolumeClaim"]["claimName"]
            return self.disk(self.claims.get(claim, claim))
        path = f"{self.directory}/{pod}/volumes/{volume['name']}"
        os.makedirs(path, exist_ok=True)
        if "emptyDir" in volume:
            os.chown(path, 0, USER)
            os.chmod(path, 0o2777)
        elif "configMap" in volume:
            for name, text in self.maps[volume["configMap"]["name"]].items():
                write(f"{path}/{name}", text.encode(), 0o644)
        elif "secret" in volume:
            if volume["secret"].get("optional") and volume["secret"]["secretName"] not in self.secrets:
                return path
            for name, content in self.secrets[volume["secret"]["secretName"]].items():
                write(f"{path}/{name}", content, 0o440)
        else:
            for source in volume["projected"]["sources"]:
                if audience := source.get("serviceAccountToken", {}).get("audience"):
                    write(f"{path}/{source['serviceAccountToken']['path']}", self.tokens[audience], 0o440)
                    continue
                if "secret" not in source:
                    for name, content in self.account.items():
                        write(f"{path}/{name}", content, 0o440)
                    continue
                for item in source["secret"]["items"]:
                    content = self.secrets[source["secret"]["name"]][item["key"]]
                    write(f"{path}/{item['path']}", content, 0o440)
        return path


class Cluster:
    """The pods of the StatefulSet."""

    def __init__(self, chart, machine):
        self.machine = machine
        self.set = chart.all("StatefulSet")[0]
        self.spec = self.set["spec"]["template"]["spec"]
        self.test = chart.all("Pod")[0]
        name = self.set["metadata"]["name"]
        domain = f"{self.set['spec']['serviceName']}.{NAMESPACE}.svc"
        self.networks = {}
        for number in range(self.set["spec"]["replicas"]):
            pod = f"{name}-{number}"
            # The service leads to the first pod: one is as good as another.
            service = [] if number else [f"{name}.{NAMESPACE}.svc"]
            self.networks[pod] = machine.add_network(f"{pod}.{domain}", *service)
        self.test_network = machine.add_network("test")[0]
        self.processes = {}

    def start(self, pod):
        container = self.spec["containers"][0]
        self.processes[pod] = self.machine.start(pod, self.networks[pod][0], self.spec, container)

    def await_ready(self, what, pods):
        probe = self.spec["containers"][0]["readinessProbe"]["httpGet"]["path"]
        begin = time.monotonic()
        while not all(answers(f"http://{self.networks[pod][1]}:7445{probe}") for pod in pods):
            for pod in pods:
                if self.processes[pod].poll() is not None:
                    raise SystemExit(f"{what}: {pod} has ended; see its log")
            if time.monotonic() - begin > PATIENCE:
                raise SystemExit(f"{what}: not ready after {PATIENCE} s")
            time.sleep(0.5)
        say(f"{what}: ready after {time.monotonic() - begin:.0f} s")

    def run_test(self):
        """Does what "helm test" does."""
        spec = self.test["spec"]
        for container in spec["initContainers"] + spec["containers"]:
            process = self.machine.start("test", self.test_network, spec, container)
            if process.wait(PATIENCE) != 0:
                raise SystemExit(f"helm test: {container['name']} failed; see its log")
        shutil.rmtree(f"{self.machine.directory}/test")
        say("helm test: something was encrypted and decrypted")

    def stop(self, pod, kill=False):
        process = self.processes.pop(pod)
        process.kill() if kill else process.terminate()
        process.wait(self.spec["terminationGracePeriodSeconds"])


def answers(url):
    try:
        with urllib.request.urlopen(url, timeout=3) as answer:
            return answer.status == 200
    except (urllib.error.URLError, OSError):
        return False


def write(path, content, mode):
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with open(path, "wb") as file:
        file.write(content)
    os.chown(path, 0, USER)
    os.chmod(path, mode)


def run(command):
    subprocess.run(command.split(), check=True)


def say(line):
    print(line, flush=True)


def drill(cluster):
    pods = list(cluster.networks)
    for pod in pods:
        cluster.start(pod)
    cluster.await_ready("helm install", pods)
    cluster.run_test()
    for pod in reversed(pods):
        cluster.stop(pod)
        cluster.start(pod)
        cluster.await_ready(f"rolling restart of {pod}", pods)
    cluster.stop(pods[0], kill=True)
    cluster.start(pods[0])
    cluster.await_ready(f"{pods[0]} was killed", pods)
    cluster.run_test()


def main():
    if len(sys.argv) != 3:
        raise SystemExit(__doc__)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("stopped"))
    chart = Chart(sys.argv[1])
    directory = tempfile.mkdtemp(prefix="pods-", dir=os.path.dirname(os.path.abspath(sys.argv[2])))
    os.chmod(directory, 0o755)
    machine = Machine(chart, Image(sys.argv[2], f"{directory}/image"), directory)
    cluster = None
    done = False
    try:
        cluster = Cluster(chart, machine)
        drill(cluster)
        done = True
    finally:
        for pod in list(cluster.processes) if cluster else []:
            cluster.stop(pod)
        machine.close()
        if done:
            shutil.rmtree(directory)
        else:
            say(f"the logs are in {directory}")


if __name__ == "__main__":
    main()
