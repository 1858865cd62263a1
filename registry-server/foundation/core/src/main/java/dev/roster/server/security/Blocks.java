package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Blocks people, and sets the rule that says which accounts belong to one. Changes need a global admin.
 * Thread-safe; writes block on the store.
 */
public final class Blocks {

    /** Limit (Security): Blocked people. */
    static final int MAX_BLOCKS = 1000;

    private final Store store;
    private final Accounts accounts;
    private final ConsoleSessions sessions;
    private final InstantSource clock;

    public Blocks(Store store, Accounts accounts, ConsoleSessions sessions, InstantSource clock) {
        this.store = store;
        this.accounts = accounts;
        this.sessions = sessions;
        this.clock = clock;
    }

    /** Lists the blocks by name. */
    public Slice<Block> list(Caller caller, int limit, Slice.@Nullable Position from) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        ReadView view = Slice.view(store, from);
        return Slice.of(view, Block.all(view).stream().map(block -> block.forDisplay(view)),
                block -> block.account().name() + ' ' + block.account().id(),
                limit, from);
    }

    /**
     * Returns the names that a block covers. The admin of a namespace learns only those of the local users who have a
     * role there, and other callers learn none.
     */
    public List<String> names(Caller caller) {
        ReadView view = store.view();
        if (caller.rights().highest() != Role.ADMIN || view.count(Block.ALL) == 0) {
            return List.of();
        }
        boolean global = caller.may(Role.ADMIN, AccessScope.EVERYWHERE);
        BlockIndex index = BlockIndex.read(view);
        Stream<String> local = view.read(Users.ALL, Integer.MAX_VALUE).keys().stream()
                .map(entry -> StoredUser.of(entry).user()).filter(user -> index.covers(view, user.name().value()))
                .filter(user -> global || user.role() != Role.NONE
                        || StoredGrants.of(view, Grantee.of(user.name())).stream()
                                .anyMatch(stored -> stored.namespace() instanceof NamespaceName namespace
                                        && caller.may(Role.ADMIN, AccessScope.of(namespace))))
                .map(user -> user.name().value());
        Stream<String> external = Block.all(view).stream().filter(_ -> global)
                .map(block -> block.forDisplay(view).account().name()).filter(name -> !UserName.isValid(name));
        return Stream.concat(local, external).distinct().sorted().toList();
    }

    /**
     * Blocks a person and ends their console sessions. An external name need not have signed in.
     *
     * @return store revision of the change
     */
    public long block(Caller caller, String name, @Nullable String reason) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        String checked = reason == null || reason.isBlank() ? null : Tokens.checkLine("reason", reason);
        long revision = change(view -> {
            Block block = new Block(accounts.require(view, name), caller.name(), clock.instant(), checked);
            requireUnambiguous(view, name, block.account());
            if (BlockIndex.isLocalAdmin(view, block.account())) {
                throw new AccessConflictException(name
                        + " is a local admin, and those cannot be blocked; lower the role first, or delete the user");
            }
            if (view.find(block.key()).isEmpty() && view.count(Block.ALL) >= MAX_BLOCKS) {
                throw new AccessConflictException(
                        MAX_BLOCKS + " people are blocked; unblock people who no longer exist at their provider");
            }
            requireNotCovered(view, caller, new BlockIndex(SamePersonRule.read(view), List.of(block)));
            AuditContext.note("account " + name, view.find(block.key()).isEmpty() ? "not blocked" : "blocked",
                    checked == null ? "blocked" : "blocked: " + checked);
            return List.of(block.put());
        });
        endSessions();
        return revision;
    }

    /**
     * Lifts the block of an account, whose tokens and approvals then count again. Succeeds if there is none.
     *
     * @return store revision of the change
     */
    public long unblock(Caller caller, String name) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        Account.checkName("name", name);
        return change(view -> {
            Account account = Account.named(view, name);
            List<Block> own = Block.all(view).stream().map(block -> block.forDisplay(view))
                    .filter(block -> !block.account().isOtherThan(account.origin()))
                    .filter(block -> block.account().id().equals(account.id())
                            || block.account().hasName(name) || account.hasName(block.account().name()))
                    .toList();
            if (own.isEmpty()) {
                BlockIndex.read(view).find(view, account).ifPresent(other -> {
                    throw new AccessConflictException(name + " counts as the same person as " + other.account().name()
                            + "; unblock that account, or list the two as different people in the same-person rule");
                });
            }
            return own.stream().<Operation>map(block -> new DeleteKeys(block.key()).withoutPrevious()).toList();
        });
    }

    /** Returns the rule in force. */
    public SamePersonRule rule(Caller caller) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        return SamePersonRule.read(store.view());
    }

    /**
     * Replaces the rule. It applies to existing blocks and pending approvals too.
     *
     * @return store revision of the change
     */
    public long setRule(Caller caller, SamePersonRule rule) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        long revision = change(view -> {
            rule.people().stream().flatMap(List::stream)
                    .forEach(name -> accounts.requireProvider(view, "people", name));
            requireNotCovered(view, caller, new BlockIndex(rule, Block.all(view)));
            AuditContext.note("same-person rule", SamePersonRule.read(view).toString(), rule.toString());
            return List.of(rule.put());
        });
        endSessions();
        return revision;
    }

    private static void requireUnambiguous(ReadView view, String name, Account account) {
        List<String> others = Accounts.laterHolders(view, name, account);
        if (!others.isEmpty() && !Account.fold(name).equals(Account.fold(account.name()))) {
            throw new AccessConflictException(
                    name + " is a former name of " + account.name() + ", and the provider has since given it to "
                            + String.join(" and ", others) + "; block one of these names");
        }
    }

    private static void requireNotCovered(ReadView view, Caller caller, BlockIndex blocks) {
        blocks.find(view, Account.of(view, caller)).ifPresent(block -> {
            throw new AccessConflictException(
                    "this would block you"
                            + (block.account().hasName(caller.name())
                                    ? ""
                                    : ", since you count as the same person as " + block.account().name())
                            + "; ask another admin");
        });
    }

    private void endSessions() {
        ReadView view = Outcome.await(store.linearizableView());
        BlockIndex blocks = BlockIndex.read(view);
        sessions.endAll(user -> blocks.covers(view, user), "blocked");
    }

    /** Commits operations as a change of rights, at which open streams check their callers again. */
    private long change(Function<ReadView, List<Operation>> decision) {
        return OptimisticChange.byThePresent(store, view -> {
            List<Operation> operations = new ArrayList<>(decision.apply(view));
            operations.add(StoredGrants.change());
            TxnResult result = Outcome.await(store.commit(
                    new Txn(List.of(Compare.unchanged(view, StoredGrants.changes().from())), operations, List.of())));
            return result.succeeded() ? Optional.of(result.revision().value()) : Optional.empty();
        }).orElseThrow(() -> new AccessConflictException("rights are being changed concurrently, try again"));
    }
}
