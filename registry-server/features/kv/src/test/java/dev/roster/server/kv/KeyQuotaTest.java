package dev.roster.server.kv;

import static dev.roster.server.store.Outcome.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.kv.KeyException.QuotaExceededException;
import dev.roster.server.security.NamespaceQuota;
import dev.roster.server.security.Quotas;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import org.junit.jupiter.api.Test;

class KeyQuotaTest extends KeysFixture {

    private void limit(int mostKeys, long mostBytes) {
        new Quotas(store).set(ADMIN, SHOP, new NamespaceQuota(1, 1, 1, 1, mostKeys, mostBytes));
    }

    @Test
    void countsKeysOfAllTreesAndLeases() {
        limit(3, NamespaceQuota.NO_BYTES);
        await(store.commit(Txn.of(putting("kv/shop/etcd-v2//a", "1"))));
        put("a", "1");
        grant(1);

        assertThat(quota.usage(ADMIN, SHOP)).isEqualTo(new KeyQuota.Usage(3, 5));
        assertThatThrownBy(() -> put("b", "1")).isInstanceOf(QuotaExceededException.class)
                .hasMessageContaining("keys of 3");
        assertThatThrownBy(() -> grant(2)).isInstanceOf(QuotaExceededException.class);
        put("a", "longer");
        pass(TTL);
        put("b", "1");
        assertThat(all()).containsExactly("a=longer", "b=1");
    }

    @Test
    void beyondItsBytesANamespaceMayOnlyShrink() {
        put("a", "123456789");
        limit(NamespaceQuota.NONE, 5);

        put("a", "12345678");

        assertThatThrownBy(() -> commit(UpdateKey.keepingLease(Key.of("a"), Value.of("123456789"))))
                .isInstanceOf(QuotaExceededException.class).hasMessageContaining("keyBytes of 5");
    }
}
