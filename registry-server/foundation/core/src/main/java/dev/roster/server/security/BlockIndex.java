package dev.roster.server.security;

import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the block that keeps an account out, without comparing it with every block. Immutable. */
public final class BlockIndex {

    private final SamePersonRule rule;
    private final Map<Object, List<Block>> candidates = new HashMap<>();

    BlockIndex(SamePersonRule rule, List<Block> blocks) {
        this.rule = rule;
        for (Block block : blocks) {
            rule.indexKeys(block.account())
                    .forEach(key -> candidates.computeIfAbsent(key, _ -> new ArrayList<>()).add(block));
        }
    }

    /** Reads all blocks. */
    public static BlockIndex read(ReadView view) {
        return new BlockIndex(SamePersonRule.read(view), Block.all(view));
    }

    /** Returns whether the person with a caller name is blocked. */
    public boolean covers(ReadView view, String name) {
        return !candidates.isEmpty() && find(view, Account.named(view, name)).isPresent();
    }

    boolean covers(ReadView view, Caller caller) {
        return !candidates.isEmpty() && find(view, Account.of(view, caller)).isPresent();
    }

    Optional<Block> find(ReadView view, Account account) {
        return rule.indexKeys(account).stream().flatMap(key -> candidates.getOrDefault(key, List.of()).stream())
                .filter(block -> covers(view, block.account(), account)).findFirst()
                .filter(_ -> !isLocalAdmin(view, account)).map(block -> block.forDisplay(view));
    }

    /** A blocked name may have passed to an account at a new issuer, which then tells that person from the name's next holder. */
    private boolean covers(ReadView view, Account blocked, Account account) {
        return rule.matches(blocked, account)
                && (blocked.hasSubjectOf(account) || rule.matches(blocked.atIssuerOfItsName(view), account));
    }

    /** Local admins are never blocked, so one of them can always lift a block. */
    static boolean isLocalAdmin(ReadView view, Account account) {
        return UserName.isValid(account.name())
                && StoredUser.find(view, new UserName(account.name())).filter(user -> user.user().role() == Role.ADMIN)
                        .isPresent();
    }
}
