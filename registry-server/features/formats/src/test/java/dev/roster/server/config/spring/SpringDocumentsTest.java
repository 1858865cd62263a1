package dev.roster.server.config.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentProperties;
import dev.roster.server.config.format.DocumentProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SpringDocumentsTest {
    private static final int DOCUMENTS = Integer.getInteger("roster.spring.documents", 6_000);

    private static final Map<DocumentFormat, String> GOOD = Map.of(DocumentFormat.YAML,
            "a: &x {b: 1, c: [x, 'y', []]}\nd:\n  - <<: *x\n    e: 0x1F\n  - {}\n---\n200: ok\nt: 2024-01-01\nn:\nl: |2-\n   x\n? k\n: 1_0\n",
            DocumentFormat.PROPERTIES,
            "a.b=1\n# c\nc : d\\\n  e,f\n\n#---\nl[]=x, y\\,z,\n! d\n#---\nf\\u0041 g\n!---\n# e\n  #---\nh=i\n",
            DocumentFormat.JSON, "{\"a\": [1.5e3, true, null, [], \"x\\u00e4\"],\n \"b\": {\"c\": -1, \"[d]\": {}}}");

    private static final Pattern BLANK_KEY = Pattern.compile("([\"'])\\s+\\1\\s*:");
    private static final Pattern ESCAPED_COMMENT = Pattern.compile("[#!][^\n]{0,4}\\\\");

    private static final String SPECIAL = "{}[]()<>:=,.#&*!?|-+'\"\\/%_ \t\r\n1aux";

    @Test
    void hasTheNamesOfTheApplication() {
        assertThat(properties(DocumentFormat.YAML, """
                codes:
                  200: ok
                  007: bond
                  1_000: k
                  2.10: v
                  10:30: t
                  null: n
                  yes: y
                  2026-12-25: xmas
                  a b: sp
                  " x": lead
                empty: []
                nothing: {}
                """)).containsExactly("codes[200]=ok @2:3", "codes[7]=bond @3:3", "codes[1000]=k @4:3",
                "codes[2.1]=v @5:3", "codes[630]=t @6:3", "codes[null]=n @7:3", "codes[true]=y @8:3",
                "codes.2026-12-25=xmas @9:3", "codes.a b=sp @10:3", "codes. x=lead @11:3", "empty= @12:1",
                "nothing= @13:1");
        assertThat(properties(DocumentFormat.PROPERTIES, "hosts[]=a,b,c\nports[]=1\n =x\n"))
                .containsExactly("hosts[0]=a @1:1", "hosts[1]=b @1:1", "hosts[2]=c @1:1", "ports[0]=1 @2:1");
        assertThat(properties(DocumentFormat.JSON, "{\"exclude\":[],\"m\":{},\"keep\":null,\"n\":1.50}"))
                .containsExactly("exclude= @1:2", "m= @1:15", "keep= @1:22", "n=1.5 @1:34");
        assertThat(properties(DocumentFormat.TOML, "a = 1")).isEmpty();
    }

    @Test
    void partsDocumentsWhereBootDoes() {
        assertThat(SpringDocuments.load(DocumentFormat.PROPERTIES, "a=1\n#---\na=2\n").documents()).hasSize(2);
        assertThat(SpringDocuments.load(DocumentFormat.PROPERTIES, "a=1\n#---\n# c\na=2\n").documents()).hasSize(1);
        assertThat(SpringDocuments.load(DocumentFormat.PROPERTIES, "a=1\n# c\n#---\na=2\n").documents()).hasSize(1);
    }

    @Test
    void readsWhatWasStoredBeforeItWasRefused() {
        assertThat(properties(DocumentFormat.PROPERTIES, "a=1\n#---\n# c\na=2\n")).containsExactly("a=2 @4:1");
        SpringDocuments unreadable = SpringDocuments.load(DocumentFormat.YAML, "a: 1\nb: [\n");
        assertThat(unreadable.documents()).isEmpty();
        assertThat(unreadable.flaw()).satisfies(flaw -> assertThat(flaw.line()).isGreaterThan(1));
    }

    @Test
    void leavesWhatUnfoldsToGigabytes() {
        String names = "k".repeat(400_000) + ": [" + "1, ".repeat(9_999) + "1]\n";
        String aliases = "a: &a [" + "x, ".repeat(999) + "x]\nb: &b [" + "*a, ".repeat(99) + "*a]\n";

        assertThat(SpringDocuments.load(DocumentFormat.YAML, names).complete()).isFalse();
        assertThat(SpringDocuments.load(DocumentFormat.YAML, aliases).complete()).isFalse();
        assertThat(SpringDocuments.load(DocumentFormat.JSON, "{\"" + names.replace(":", "\":") + "}").complete())
                .isFalse();
    }

    @Test
    void makesNoObjectsOfTags() {
        String content = "a: !!java.io.File [/etc/hostname]\n";

        assertThat(DocumentFormat.YAML.check(content)).isPresent();
        assertThat(SpringDocuments.load(DocumentFormat.YAML, content).documents()).isEmpty();
    }

    /** What is searched, checked and encrypted is found by the names that applications have. */
    @Test
    void agreesWithTheReadingThatKnowsPlaces() {
        long seed = Long.getLong("roster.spring.seed", System.nanoTime());
        SplittableRandom random = new SplittableRandom(seed);
        int good = 0;
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < DOCUMENTS; i++) {
            DocumentFormat format = List.copyOf(GOOD.keySet()).get(i % GOOD.size());
            String content = damage(GOOD.get(format), random);
            // Boot takes escapes in the first characters of a comment for what they stand for, even ends of lines.
            boolean odd = format == DocumentFormat.PROPERTIES && ESCAPED_COMMENT.matcher(content).find();
            // Boot drops an outermost key of blanks from the names below it. Stored secrets are bound to names that keep it.
            odd |= format != DocumentFormat.PROPERTIES && BLANK_KEY.matcher(content).find();
            if (!odd && format.check(content).isEmpty()) {
                good++;
                List<TreeSet<String>> own = names(format, content);
                SpringDocuments boot = SpringDocuments.load(format, content);
                List<TreeSet<String>> names = boot.documents().stream()
                        .map(document -> document.properties().keySet().stream()
                                // From 4.2.1 on, Boot keeps escaped blanks around a key, which its binder ignores.
                                // Stored secrets are bound to names without them.
                                .map(name -> format == DocumentFormat.PROPERTIES ? name.trim() : name)
                                .filter(name -> format != DocumentFormat.PROPERTIES || !name.isEmpty())
                                .collect(Collectors.toCollection(TreeSet::new)))
                        .filter(one -> !one.isEmpty())
                        .toList();
                if (!own.equals(names) || boot.flaw() != null) {
                    differences.add(
                            "\n" + format + "\n" + content + "\nBoot " + names + " " + boot.flaw() + "\nhere " + own);
                }
            }
        }
        assertThat(differences.stream().limit(5)).as("%d with seed %d", differences.size(), seed).isEmpty();
        assertThat(good).isGreaterThan(DOCUMENTS / 20);
    }

    private static List<TreeSet<String>> names(DocumentFormat format, String content) {
        List<TreeSet<String>> documents = new ArrayList<>();
        int last = -1;
        for (DocumentProperty property : DocumentProperties.read(format, content).properties()) {
            if (property.document() != last) {
                documents.add(new TreeSet<>());
                last = property.document();
            }
            documents.getLast().add(property.path());
        }
        return documents;
    }

    private static String damage(String good, SplittableRandom random) {
        StringBuilder content = new StringBuilder(good);
        for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
            int at = random.nextInt(content.length());
            int to = Math.min(content.length(), at + random.nextInt(8));
            switch (random.nextInt(3)) {
                case 0 -> content.delete(at, to);
                case 1 -> content.insert(at, SPECIAL.charAt(random.nextInt(SPECIAL.length())));
                default -> content.insert(random.nextInt(content.length() + 1), content.substring(at, to));
            }
        }
        return content.toString();
    }

    private static List<String> properties(DocumentFormat format, String content) {
        return SpringDocuments.load(format, content).documents().stream()
                .flatMap(document -> document.properties().values().stream())
                .map(one -> one.path() + "=" + one.value() + " @" + one.line() + ":" + one.column()).toList();
    }
}
