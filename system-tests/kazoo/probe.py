"""Prints what kazoo gets from each member, then from the largest transactions. Arguments: a token, and host:port of all members."""
import sys

from kazoo.client import KazooClient

token, *members = sys.argv[1:]


def connect(hosts):
    client = KazooClient(hosts, timeout=40, auth_data=[("roster", token)])
    client.start(60)
    return client


def commit(client, operation, paths):
    transaction = client.transaction()
    for path in paths:
        getattr(transaction, operation)(path)
    errors = {type(result).__name__ for result in transaction.commit() if isinstance(result, Exception)}
    print(operation, len(paths), "children", client.exists("/k").numChildren, sorted(errors))


for member in members:
    client = connect(member)
    status = dict(line.split("\t") for line in client.command(b"mntr").splitlines())
    print(client.server_version(), status["zk_server_state"], status.get("zk_synced_followers"))
    client.stop()

client = connect(",".join(members))
with client.Lock("/lock"):
    client.create("/k")
    paths = [f"/k/{number}" for number in range(36_000)]
    commit(client, "create", paths[:18_000])
    commit(client, "create", paths[18_000:])
    commit(client, "delete", paths)
    commit(client, "delete", paths[:31_000])
client.stop()
