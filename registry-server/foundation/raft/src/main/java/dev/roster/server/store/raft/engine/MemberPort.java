package dev.roster.server.store.raft.engine;

import dev.roster.server.store.DataVersion;
import dev.roster.server.store.raft.MemberAddress;
import dev.roster.server.store.raft.MemberTls;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.membership.MembershipRelay;
import dev.roster.server.store.raft.membership.Shrinking;
import dev.roster.server.store.raft.transport.ClusterScope;
import dev.roster.server.store.raft.transport.GuardedMessaging;
import dev.roster.server.store.raft.transport.KeyStoreFiles;
import dev.roster.server.store.raft.transport.LeaderCall;
import dev.roster.server.store.raft.transport.PeerCalls;
import dev.roster.server.store.raft.transport.PeerStatus;
import dev.roster.server.store.raft.transport.PeerStatusRpc;
import dev.roster.server.store.raft.transport.PeerVerifier;
import io.atomix.cluster.Member;
import io.atomix.cluster.MemberId;
import io.atomix.cluster.messaging.MessagingConfig;
import io.atomix.utils.net.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A blocking client of the member port, for a process that has the members' certificate but is not a member. */
public final class MemberPort implements Shrinking.Calls, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MemberPort.class);

    /** {@code GracefulLeave.SUBJECT}: members of every later version have to understand it. */
    private static final String LEAVE = PeerCalls.PREFIX + "member/leave";

    /** Nobody calls back, so this tells members which data version the caller knows; see {@link RollbackRefusal}. */
    private static final int REPORTED_PORT = DataVersion.NEWEST.number();

    private static final Duration QUESTION = Duration.ofSeconds(3);
    private static final Duration CHANGE = Duration.ofSeconds(10);

    /** Longer than a graceful leave takes: the notice period plus the requests in flight. */
    private static final Duration LEAVING = Duration.ofSeconds(40);

    private final GuardedMessaging messages;
    private final Set<Member> called = ConcurrentHashMap.newKeySet();

    private MemberPort(GuardedMessaging messages) {
        this.messages = messages;
        messages.verifier().useMembers(() -> called);
    }

    /**
     * Opens the client. Atomix can't send without listening, so it binds a free loopback port that serves nothing.
     *
     * @param tls null if the members do not use TLS
     * @param scratch directory for temporary key store files
     */
    public static MemberPort open(@Nullable MemberTls tls, Path scratch) throws IOException {
        String loopback = InetAddress.getLoopbackAddress().getHostAddress();
        MessagingConfig config = new MessagingConfig().setInterfaces(List.of(loopback)).setPort(0);
        try (KeyStoreFiles files = tls == null ? null : KeyStoreFiles.write(tls, scratch)) {
            if (files != null) {
                config.setTlsConfig(files.tlsConfig());
            }
            GuardedMessaging messages = new GuardedMessaging(
                    new PeerVerifier(new MemberAddress("", loopback, REPORTED_PORT), List.of()), config);
            messages.start().join();
            return new MemberPort(messages);
        } catch (GeneralSecurityException | CompletionException e) {
            throw new IOException("members can't be called: " + e.getMessage(), e);
        }
    }

    @Override
    public boolean exists(MemberAddress member) {
        return addressOf(member).address() != null;
    }

    @Override
    public Optional<Shrinking.Standing> standing(MemberAddress asked, String member) {
        return call(asked, PeerStatusRpc.SUBJECT, member.getBytes(StandardCharsets.UTF_8), QUESTION)
                .map(PeerStatus::decode)
                .flatMap(status -> Optional.ofNullable(status.hasData() ? status.cluster() : null)
                        .map(cluster -> new Shrinking.Standing(cluster, status.asker() != PeerStatus.Role.UNKNOWN,
                                status.asker() == PeerStatus.Role.VOTER, status.configuration() > 0)));
    }

    @Override
    public Optional<String> change(MemberAddress asked, UUID cluster, MembershipChange change) {
        return call(asked, ClusterScope.scoped(cluster, MembershipRelay.CHANGE), MembershipRelay.encode(change), CHANGE)
                .filter(said -> said.length > 0 && said[0] == LeaderCall.LEADS)
                .map(said -> new String(said, 1, said.length - 1, StandardCharsets.UTF_8))
                .map(refusal -> refusal.substring(refusal.indexOf('\n') + 1));
    }

    @Override
    public Optional<String> leave(MemberAddress member, UUID cluster) {
        return call(member, ClusterScope.scoped(cluster, LEAVE), new byte[0], LEAVING)
                .map(refusal -> new String(refusal, StandardCharsets.UTF_8));
    }

    private Optional<byte[]> call(MemberAddress member, String subject, byte[] question, Duration timeout) {
        Address address = addressOf(member);
        called.add(Member.member(MemberId.from(member.id()), address));
        try {
            return Optional.of(messages.sendAndReceive(address, subject, question, timeout).join());
        } catch (CompletionException e) {
            LOG.debug("{} does not respond to {}", member, subject, e);
            return Optional.empty();
        }
    }

    private static Address addressOf(MemberAddress member) {
        return Address.from(member.host(), member.port());
    }

    @Override
    public void close() {
        messages.stop().join();
    }
}
