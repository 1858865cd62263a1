package dev.roster.server.config.edit;

import static dev.roster.server.config.format.DocumentFormat.JSON;
import static dev.roster.server.config.format.DocumentFormat.PROPERTIES;
import static dev.roster.server.config.format.DocumentFormat.TOML;
import static dev.roster.server.config.format.DocumentFormat.YAML;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.edit.PropertyEditException.Reason;
import dev.roster.server.config.edit.SettingsText.Slot;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PropertyEditsTest {

    @Test
    void keepsTheStyleOfAValue() {
        assertThat(yaml("a:   1  # note\n").set(0, "a", "2").content()).isEqualTo("a:   2  # note\n");
        assertThat(yaml("a: 'x'").set(0, "a", "it's").content()).isEqualTo("a: 'it''s'");
        assertThat(yaml("a: \"1\"").set(0, "a", "订单").content()).isEqualTo("a: \"订单\"");
        assertThat(yaml("a: &x !!str 1").set(0, "a", "2").content()).isEqualTo("a: &x !!str 2");
        assertThat(yaml("a: !!int 1").set(0, "a", "x").content()).isEqualTo("a: x");
        assertThat(yaml("a: # note\nb: 1").set(0, "a", "x").content()).isEqualTo("a: x # note\nb: 1");
        assertThat(yaml("a: | # note\r\n    x\r\n\r\nb: 1").set(0, "a", "y\nz").content())
                .isEqualTo("a: |- # note\r\n    y\r\n    z\r\n\r\nb: 1");
        assertThat(yaml("a: |+\n  x\n\nb: 1").set(0, "a", "y\n").content()).isEqualTo("a: |\n  y\nb: 1");
        assertThat(properties("a : x\\\n  y\nb").set(0, "a", " z").set(0, "b", "1").content())
                .isEqualTo("a : \\ z\nb=1");
    }

    @Test
    void quotesWhatSpringWouldReadDifferently() {
        assertThat(yaml("").set(0, "a", "010").set(0, "b", "on").set(0, "c", "{secret}x").set(0, "d", "10").content())
                .isEqualTo("a: \"010\"\nb: \"on\"\nc: \"{secret}x\"\nd: 10\n");
    }

    @Test
    void addsBesideRelatedProperties() {
        assertThat(yaml("a:\n    b: 1\nz: 1\n").add(0, "a.c.d", "2").content())
                .isEqualTo("a:\n    b: 1\n    c:\n        d: 2\nz: 1\n");
        assertThat(yaml("level:\n  com.a: INFO").add(0, "level.com.b", "WARN").content())
                .isEqualTo("level:\n  com.a: INFO\n  com.b: WARN");
        assertThat(yaml("a: 1\n").add(0, "a.b", "2").content()).isEqualTo("a: 1\na.b: 2\n");
        assertThat(yaml("a:\n  b:\n    c: 1\n").add(0, "a.b", "2").content()).isEqualTo("a:\n  b:\n    c: 1\na.b: 2\n");
        assertThat(yaml("a: []\nb:\n").add(0, "a[0]", "x").add(0, "b.c", "y").content())
                .isEqualTo("a: [x]\nb:\n  c: y\n");
        assertThat(properties("a.b = 1\nz = 1\n").add(0, "a.c d", "2").content())
                .isEqualTo("a.b = 1\na.c\\ d = 2\nz = 1\n");
    }

    @Test
    void startsANewDocument() {
        assertThat(yaml("# only a comment").add(0, "a", "1").add(1, "a", "2").content())
                .isEqualTo("# only a comment\na: 1\n---\na: 2");
        assertThat(properties("").add(0, "a", "1").add(1, "a", "2").content()).isEqualTo("a=1\n\n#---\na=2\n");
        assertRejected(() -> yaml("a: 1").add(2, "a", "1"), Reason.NO_DOCUMENT);
    }

    @Test
    void rejectsAnElementThatAValueForTheWholeListHides() {
        assertRejected(() -> properties("l=a,b").set(0, "l[0]", "x"), Reason.OVERRIDDEN);
        assertRejected(() -> yaml("l: a,b").set(0, "l[1]", "x"), Reason.OVERRIDDEN);
    }

    @Test
    void escapesUnicodeWhereTheFileDoes() {
        assertThat(properties("a=caf\\u00e9\n").set(0, "b", "é").content()).isEqualTo("a=caf\\u00e9\nb=\\u00e9\n");
        assertThat(properties("a=cafe\n").set(0, "b", "é").content()).isEqualTo("a=cafe\nb=é\n");
    }

    @Test
    void findsOtherSpellings() {
        assertThat(yaml("maxSize: 1").set(0, "max-size", "2").content()).isEqualTo("maxSize: 2");
        assertThatThrownBy(() -> yaml("maxSize: 1").add(0, "max-size", "2")).hasMessageContaining("(maxSize)");
    }

    @Test
    void overridesInheritedValuesAndLeavesAnchorsAlone() {
        String base = "base: &b\n  x: 1\n  list: [1]\n";
        PropertyEdits text = yaml(base + "same: *b\n");

        assertThat(text.set(0, "same.x", "2").content()).isEqualTo(base + "same:\n  <<: *b\n  x: 2\n");
        assertThatThrownBy(() -> text.set(0, "base.x", "s3cret")).hasMessageContaining("(same.x)")
                .hasMessageNotContaining("s3cret");
        assertRejected(() -> text.delete(0, "same.x"), Reason.INHERITED);
        assertRejected(() -> text.set(0, "same.list[0]", "2"), Reason.INHERITED);
        assertRejected(() -> text.delete(0, "base"), Reason.SHARED);
    }

    @Test
    void deletesEmptyParentsAndClosesGapsInLists() {
        assertThat(yaml("a:\n  # note\n  b:\n    c: 1\nz: 1\n").delete(0, "a.b.c").content())
                .isEqualTo("  # note\nz: 1\n");
        assertThat(yaml("a: [1, 2, 3]").delete(0, "a[1]").delete(0, "a[1]").content()).isEqualTo("a: [1]");
        assertThat(yaml("a.b: 1\na:\n  b: 2\nz: 1").delete(0, "a.b").content()).isEqualTo("z: 1");
        assertThat(properties("a[0]=x\na[1].b=y\nz=1").delete(0, "a[0]").content()).isEqualTo("a[0].b=y\nz=1");
        assertThat(properties("a[]=x,y\nz=1").delete(0, "a").content()).isEqualTo("z=1");
        assertThat(properties("a=1\n# b\nb=1\n#---\na=2").delete(0, "b").content()).isEqualTo("a=1\n# b\n\n#---\na=2");
        assertRejected(() -> yaml("a: [x, '{cipher}rs1.AA']").delete(0, "a[0]"), Reason.MOVES_SECRET);
        assertRejected(() -> yaml("a: [x]").add(0, "a[2]", "z"), Reason.LIST_GAP);
        assertRejected(() -> yaml("s: |\n  text\na:\n  # note\n  b: 1\n").delete(0, "a.b"), Reason.LAYOUT);
        assertRejected(() -> yaml("a: 1").delete(0, "b"), Reason.MISSING);
    }

    @Test
    void editsCommentsWhereTheyAre() {
        PropertyEdits text = yaml("t: |\n  # value\n#one\na: 1 # two\n");

        assertThat(text.commentOf(0, "a")).hasValue("one\ntwo");
        assertThat(text.comment(0, "a", "one\nnew\nlast").content())
                .isEqualTo("t: |\n  # value\n#one\n# new\na: 1 # last\n");
        assertThat(text.comment(0, "a", "").content()).isEqualTo("t: |\n  # value\na: 1\n");
        assertRejected(() -> properties("a=1\n#---\na=2").comment(1, "a", "x"), Reason.SEPARATOR);
        assertRejected(() -> yaml("a: {b: 1}").comment(0, "a.b", "x"), Reason.NO_COMMENT);
    }

    @Test
    void copiesAListAsAWhole() {
        PropertyEdits from = yaml("hosts:\n- name: a\n  port: '1'\n- name: b\nshort: [a]\n");

        assertThat(copy(yaml("z: 1\n"), "hosts", from))
                .isEqualTo("z: 1\nhosts:\n  - name: a\n    port: '1'\n  - name: b\n");
        assertThat(copy(yaml("hosts: # note\n- x\n- y\n- z\nz: 1"), "hosts", from))
                .isEqualTo("hosts: # note\n- name: a\n  port: '1'\n- name: b\nz: 1");
        assertThat(copy(yaml("short:\n  # first\n  - x\n  - y\n"), "short", from))
                .isEqualTo("short: [a]\n");
        assertThat(copy(yaml("l: &l [x]\nshort: *l\n"), "short", from))
                .isEqualTo("l: &l [x]\nshort: [a]\n");
        assertThat(copy(properties("hosts=x,y\nz=1\n"), "hosts", from))
                .isEqualTo("hosts[0].name=a\nhosts[0].port=1\nhosts[1].name=b\nz=1\n");
        assertThat(copy(from, "hosts", properties("hosts=x,y"))).isEqualTo("hosts: x,y\nshort: [a]\n");
    }

    @Test
    void editsJson() {
        PropertyEdits text = PropertyEdits.of(JSON, "{\n\t\"a\": {\"b\": 1},\n\t\"u\": \"x\\/y\"\n}");

        assertThat(text.set(0, "a.b", "2").set(0, "u", "3").add(0, "c[0]", "x").add(0, "a.d", "true").content())
                .isEqualTo("{\n\t\"a\": {\"b\": 2, \"d\": true},\n\t\"u\": \"3\",\n\t\"c\": [\"x\"]\n}");
        assertThat(text.delete(0, "u").content()).isEqualTo("{\n\t\"a\": {\"b\": 1}\n}");
        assertThat(text.delete(0, "a.b").delete(0, "u").add(0, "z", "1").documents().getFirst().properties())
                .containsOnlyKeys("z");
        assertRejected(() -> text.comment(0, "u", "x"), Reason.NO_COMMENT);
    }

    @Test
    void rejectsBadInput() {
        assertRejected(() -> PropertyEdits.of(TOML, "a = 1"), Reason.UNREADABLE);
        assertRejected(() -> yaml("a: ["), Reason.UNREADABLE);
        for (String name : new String[]{"", " a", "a..b", "a.", "a[", "a[]", "a\nb", "x".repeat(1001)}) {
            assertThatThrownBy(() -> yaml("z: 1").add(0, name, "1")).as(name)
                    .isInstanceOf(InvalidArgumentException.class);
        }
        assertThatThrownBy(() -> yaml("z: 1").comment(0, "z", "a\u2028b: 1"))
                .isInstanceOf(InvalidArgumentException.class);
    }

    private static void assertRejected(Runnable edit, Reason reason) {
        assertThatThrownBy(edit::run).isInstanceOfSatisfying(PropertyEditException.class,
                e -> assertThat(e.reason()).isEqualTo(reason));
    }

    private static String copy(PropertyEdits to, String name, PropertyEdits from) {
        return new SettingsText(to).with(new SettingsText(from), List.of(new Slot(Map.of(), name))).content();
    }

    private static PropertyEdits yaml(String text) {
        return PropertyEdits.of(YAML, text);
    }

    private static PropertyEdits properties(String text) {
        return PropertyEdits.of(PROPERTIES, text);
    }
}
