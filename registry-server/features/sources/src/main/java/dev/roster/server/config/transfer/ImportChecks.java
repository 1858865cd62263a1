package dev.roster.server.config.transfer;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException.GrayReleaseRunningException;
import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.DocumentChange;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.Publication;
import dev.roster.server.config.WriteRules;
import dev.roster.server.config.check.ItemSchemas;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.format.DocumentTexts;
import dev.roster.server.config.format.DocumentTexts.DocumentText;
import dev.roster.server.config.secret.ReferenceRules;
import dev.roster.server.config.secret.SecretException.MisplacedSecretException;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.spring.LintWarnings;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes out of an import what the namespace would reject, so that it is named and the rest can be imported. */
final class ImportChecks {

    private static final String CIPHER = "{cipher}";
    private static final int MAX_HINTS = 20;

    private ImportChecks() {}

    /** Returns the warnings about what a document changes, and the number of older ones, for the report. */
    static String warnings(ReadView view, ItemKey item, Publication document) {
        DocumentChange change = new DocumentChange(view, item, document);
        List<DocumentError> all = hints(document.format(), document.content());
        Set<String> known = new ConfigView(view).findRelease(item).filter(_ -> !all.isEmpty()).stream()
                .flatMap(old -> hints(old.entry().format(), old.content()).stream()).map(DocumentError::problem)
                .collect(Collectors.toSet());
        List<DocumentError> fresh = all.stream().filter(one -> !change.isOlder(one.line(), one.problem(), known))
                .toList();
        int older = all.size() - fresh.size();
        return Stream.concat(plainPassword(change).stream(), fresh.stream().limit(MAX_HINTS))
                .map(one -> "; line " + one.line() + ", column " + one.column() + ": " + one.problem())
                .collect(Collectors.joining())
                + (older == 0 ? "" : "; " + older + " older warning(s) about unchanged lines");
    }

    private static List<DocumentError> hints(DocumentFormat format, String content) {
        return Stream.of(ReferenceRules.warning(content).stream(), springCipher(format, content).stream(),
                format.duplicateKeys(content, !SecretText.concerns(content)).stream(),
                LintWarnings.all(format, content).stream()).flatMap(some -> some).toList();
    }

    /** Returns the warning about values that were encrypted for Spring Cloud Config, whose server may have decrypted them. */
    private static Optional<DocumentError> springCipher(DocumentFormat format, String content) {
        List<DocumentText> values = content.contains(CIPHER)
                ? DocumentTexts.find(format, content,
                        value -> value.startsWith(CIPHER) && !SecretText.hasToken(value)).texts()
                : List.of();
        return values.stream().findFirst().map(first -> new DocumentError(first.line(), first.column(),
                named(values) + " encrypted with Spring's {cipher}. Give each application your encrypt.key, or replace"
                        + " each value with {secret} and its plain text. For Config server's clients, Roster can"
                        + " decrypt them with roster.protocol.config.encrypt-key",
                "the key, or a secret"));
    }

    /** Returns the warning about the passwords that a document brings in plain text. */
    private static Optional<DocumentError> plainPassword(DocumentChange change) {
        List<DocumentText> values = change.newPasswords();
        return values.stream().findFirst().map(first -> new DocumentError(first.line(), first.column(),
                named(values) + " in plain text. 'roster config encrypt' encrypts passwords after the import",
                "a secret"));
    }

    private static String named(List<DocumentText> values) {
        return ProblemReport.cut(values.getFirst().path())
                + (values.size() == 1 ? " is" : " and " + (values.size() - 1) + " more are");
    }

    /** Records each entry that the rules for writes reject as malformed, and returns whether there was one. */
    static boolean rejectEntries(WriteRules.Judge judge, ImportPlan plan, Findings findings) {
        long before = findings.malformed();
        for (ImportPlan.Step step : plan.steps()) {
            try {
                if (step.isChange()) {
                    judge.require(step.change());
                }
            } catch (InvalidDocumentException e) {
                findings.reject(step.candidate(), error(e.flaw()));
            } catch (MisplacedSecretException e) {
                findings.reject(step.candidate(), error(e.flaw()));
            } catch (GrayReleaseRunningException e) {
                findings.reject(step.candidate(),
                        ImportError.of("has a gray release in progress", "it promoted or aborted first"));
            } catch (InvalidArgumentException e) {
                findings.reject(step.candidate(), ImportError.of("has " + e.value(), e.expected()));
            }
        }
        return findings.malformed() > before;
    }

    private static ImportError error(DocumentError flaw) {
        return new ImportError(flaw.line(), flaw.column(), flaw.problem(), flaw.expected());
    }

    /** Keeps the schemas of imported items that have none. Only an admin sets one; those left out are reported. */
    static void selectSchemas(ReadView view, Caller caller, NamespaceName to, Findings findings) {
        findings.schemas().entrySet().removeIf(schema -> {
            String present = ItemSchemas.read(view, to, schema.getKey().value()).text();
            if (!findings.has(schema.getKey()) || present.equals(schema.getValue())) {
                return true;
            }
            if (present.isEmpty() && caller.may(Role.ADMIN, AccessScope.of(to))) {
                return false;
            }
            findings.ignore("schema of " + schema.getKey(),
                    present.isEmpty()
                            ? "only an admin of the namespace sets a schema"
                            : "the item keeps the schema that it has");
            return true;
        });
    }

    /** Returns the operations that store the selected schemas. */
    static List<Operation> schemas(ReadView view, NamespaceName to, Findings findings) {
        return findings.schemas().entrySet().stream().map(schema -> ItemSchemas.put(view, to, schema.getKey().value(),
                ItemSchemas.read(view, to, schema.getKey().value()), schema.getValue())).toList();
    }
}
