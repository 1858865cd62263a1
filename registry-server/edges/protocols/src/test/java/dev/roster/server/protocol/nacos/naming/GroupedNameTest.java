package dev.roster.server.protocol.nacos.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupedNameTest {

    @ParameterizedTest
    @CsvSource({"DEFAULT_GROUP, pay.orders, pay.orders", "pay, orders, pay--orders", "pay, a--b, pay--a--b",
            "DEFAULT_GROUP, pay--orders, pay-orders-2c13095d4bb2aa93", "pay--a, b, pay-a-b-3c486fb853836e21",
            "DEFAULT_GROUP, providers:a.B::, providers-a-B-8bde1cc98e874246", "DEFAULT_GROUP, 订单, daf9677366bda38d"})
    void namesInRosterNeverChangeAndLeadBack(String group, String name, String inRoster) {
        GroupedName grouped = new GroupedName(group, name);

        ServiceKey key = grouped.key(NamespaceName.DEFAULT);

        assertThat(key.name()).hasToString(inRoster);
        assertThat(GroupedName.of(key, grouped.toString())).isEqualTo(grouped);
    }

    @Test
    void aServiceCannotClaimTheNameOfAnother() {
        ServiceKey key = new ServiceKey(NamespaceName.DEFAULT, new ServiceName("pay--orders"));

        assertThat(GroupedName.of(key, "pay@@billing")).isEqualTo(new GroupedName("pay", "orders"));
    }
}
