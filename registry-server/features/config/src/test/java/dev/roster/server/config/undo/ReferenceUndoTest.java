package dev.roster.server.config.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.ItemUndo;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.ReferenceValues;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReferenceUndoTest {

    private static final ItemKey ITEM = new ItemKey(NamespaceName.DEFAULT, new ItemName("orders"));
    private static final String LOGIN = "db.user={vault}db#user\ndb.password={vault}db#password\n";

    @ParameterizedTest
    @ValueSource(strings = {"{cipher}rs1.old", "old"})
    void noOldPasswordReplacesAReference(String old) {
        assertThat(undo("db.user=app\ndb.password=" + old + "\nsize=1\n", true, false)).isEqualTo(LOGIN + "size=1\n");
    }

    @Test
    void anEarlierReferenceComesBack() {
        String earlier = LOGIN.replace("}db", "}other") + "size=1\n";

        assertThat(undo(earlier, true, false)).isEqualTo(earlier);
    }

    @Test
    void thePasswordComesBackOnRequestOrWithoutAStore() {
        assertThat(List.of(undo("db.password=old\n", true, true), undo("db.password=old\n", false, false)))
                .containsOnly("db.password=old\n");
    }

    private static String undo(String earlier, boolean hasStore, boolean restoreSecrets) {
        Release current = new Release(ITEM,
                new ReleaseEntry(2, ReleaseEntry.Action.PUBLISHED, DocumentFormat.PROPERTIES, "", null, null,
                        Instant.EPOCH, "", 2),
                LOGIN + "size=2\n", hasStore ? new ReferenceValues(ITEM.secretPlace(), 0, List.of(), "") : null);
        ItemUndo undo = new ItemUndo(ITEM, current,
                new UndoOptions(false, null, null, restoreSecrets, false, null, null).forItems(), _ -> true);
        undo.restore(new ItemUndo.Text(DocumentFormat.PROPERTIES, earlier));
        assertThat(undo.conflicts()).isEmpty();
        return undo.text().content();
    }
}
