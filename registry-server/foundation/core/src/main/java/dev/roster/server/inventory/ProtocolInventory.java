package dev.roster.server.inventory;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.inventory.ProtocolClients.Activity;
import dev.roster.server.inventory.ProtocolClients.ClientId;
import dev.roster.server.inventory.ProtocolClients.Snapshot;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists the enabled protocols and their clients across all members. Thread-safe; blocks for at most two seconds. */
public final class ProtocolInventory {
    private static final Comparator<ClientId> BY_ADDRESS = Comparator.comparing(ClientId::address)
            .thenComparing(id -> Objects.requireNonNullElse(id.user(), ""));

    private final MemberSurvey<List<Served>> survey;

    /**
     * Where a member serves a protocol.
     *
     * @param namespace that of clients that name none
     * @param ports those that it listens on
     * @param url what it advertises to clients
     */
    public record Listener(String protocol, String namespace, List<Integer> ports, String url, boolean tls) {}

    /** A client, summed over the members that it has called. */
    public record Client(String protocol, Activity activity, List<String> members) {

        private Client plus(Client other) {
            return new Client(protocol, activity.plus(other.activity),
                    Stream.concat(members.stream(), other.members.stream()).toList());
        }
    }

    /**
     * A protocol that at least one member serves.
     *
     * @param listeners by member
     * @param clients how many are known, whatever the query
     * @param incomplete whether a member had more clients than it keeps
     */
    public record Enabled(String name, SortedMap<String, Listener> listeners, int clients, boolean incomplete) {}

    /** The protocols by name, and a page of the {@code total} clients that match the query. */
    public record Listing(List<MemberReply> members, List<Enabled> protocols, int total, List<Client> clients) {}

    private record Served(Listener listener, Snapshot seen) {}

    /**
     * Registers the handler for requests from other members.
     *
     * @param listeners the open ports of this member
     */
    public ProtocolInventory(Peers peers, ClusterView cluster, Supplier<List<Listener>> listeners,
            ProtocolClients clients) {
        this.survey = new MemberSurvey<>("inventory/protocols", peers, cluster,
                () -> listeners.get().stream().map(one -> new Served(one, clients.snapshot(one.protocol()))).toList(),
                ProtocolInventory::encode, ProtocolInventory::decode);
    }

    /**
     * Lists the protocols, and clients by protocol, address and user.
     *
     * @param protocol whose clients to list, empty for all
     */
    public Listing list(Caller caller, String protocol, ListingQuery query) {
        caller.require(Role.READER, AccessScope.EVERYWHERE);
        MemberSurvey.Result<List<Served>> all = survey.ask();
        Map<String, SortedMap<String, Served>> byProtocol = new TreeMap<>();
        all.values().forEach((member, served) -> served.forEach(
                one -> byProtocol.computeIfAbsent(one.listener().protocol(), _ -> new TreeMap<>()).put(member, one)));

        List<Enabled> protocols = new ArrayList<>();
        List<Client> found = new ArrayList<>();
        byProtocol.forEach((name, byMember) -> {
            SortedMap<String, Listener> listeners = new TreeMap<>();
            Map<ClientId, Client> clients = new TreeMap<>(BY_ADDRESS);
            byMember.forEach((member, served) -> {
                listeners.put(member, served.listener());
                served.seen().clients()
                        .forEach(one -> clients.merge(one.id(), new Client(name, one, List.of(member)), Client::plus));
            });
            protocols.add(new Enabled(name, listeners, clients.size(),
                    byMember.values().stream().anyMatch(served -> served.seen().incomplete())));
            clients.forEach((id, client) -> {
                if ((protocol.isEmpty() || protocol.equals(name))
                        && query.matches(id.address(), Objects.requireNonNullElse(id.user(), ""))) {
                    found.add(client);
                }
            });
        });
        return new Listing(all.members(), protocols, found.size(), query.page(found));
    }

    private static void encode(List<Served> all, ValueWriter writer) {
        writer.count(all.size());
        for (Served served : all) {
            Listener listener = served.listener();
            writer.text(listener.protocol()).text(listener.namespace()).count(listener.ports().size());
            listener.ports().forEach(writer::number);
            writer.text(listener.url()).flag(listener.tls()).count(served.seen().clients().size());
            served.seen().clients().forEach(one -> writer.optionalText(one.id().user()).text(one.id().address())
                    .instant(one.since()).instant(one.lastSeen()).number(one.calls()).number(one.denied())
                    .number(one.streams()));
            writer.flag(served.seen().incomplete());
        }
    }

    private static List<Served> decode(ValueReader reader) {
        return MemberSurvey.readList(reader, "protocols", () -> new Served(
                new Listener(reader.text("protocol"), reader.text("namespace"),
                        MemberSurvey.readList(reader, "ports", () -> Math.toIntExact(reader.number("port"))),
                        reader.text("url"), reader.flag("tls")),
                new Snapshot(MemberSurvey.readList(reader, "clients", () -> activity(reader)),
                        reader.flag("incomplete"))));
    }

    private static Activity activity(ValueReader reader) {
        return new Activity(new ClientId(reader.optionalText("user"), reader.text("address")), reader.instant("since"),
                reader.instant("lastSeen"), reader.number("calls"), reader.number("denied"),
                Math.toIntExact(reader.number("streams")));
    }
}
