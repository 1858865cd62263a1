package dev.roster.server.api.config;

import dev.roster.api.config.ClientRejection;
import dev.roster.api.config.ConfigFileDocument;
import dev.roster.api.config.ConfigFileList;
import dev.roster.api.config.ConfigImportItem;
import dev.roster.api.config.ConfigImportReport;
import dev.roster.api.config.ConfigImportRun;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.effective.MissingProperties;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.FileDocuments;
import dev.roster.server.config.transfer.ImportError;
import dev.roster.server.config.transfer.ImportReport;
import dev.roster.server.config.transfer.ImportReport.ImportedItem;
import dev.roster.server.config.transfer.ImportReport.ImportedItem.Outcome;
import dev.roster.server.config.transfer.ImportRuns.ImportRun;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Maps import reports to API records. */
final class ImportRecords {
    private ImportRecords() {}

    static ConfigImportReport report(ImportReport report) {
        return report(report, List.of());
    }

    /** Returns the documents that a preview shows. */
    static Stream<MissingProperties.Document> documents(ImportReport report) {
        return report.items().stream().filter(item -> item.outcome() == Outcome.CHANGED).flatMap(item -> Stream
                .ofNullable(report.documents().get(item.name()))
                .map(documents -> new MissingProperties.Document(
                        new ItemKey(report.namespace(), new ItemName(Objects.requireNonNull(item.name()))),
                        Objects.requireNonNull(item.format()), documents.after())));
    }

    static ConfigImportReport report(ImportReport report, List<ClientRejection> rejections) {
        ConfigImportReport.Source source = switch (report.source()) {
            case ROSTER -> ConfigImportReport.Source.ROSTER;
            case NACOS -> ConfigImportReport.Source.NACOS;
            case APOLLO -> ConfigImportReport.Source.APOLLO;
            case CONSUL -> ConfigImportReport.Source.CONSUL;
            case FILES -> ConfigImportReport.Source.FILES;
        };
        return new ConfigImportReport(report.namespace().value(), source, report.recognizedBy(),
                report.outerFolder(), report.preview(), report.revision(),
                count(report, Outcome.CREATED), count(report, Outcome.CHANGED), count(report, Outcome.UNCHANGED),
                count(report, Outcome.SKIPPED), count(report, Outcome.CONFLICT), count(report, Outcome.MALFORMED),
                count(report, Outcome.IGNORED),
                report.items().stream().map(item -> item(report.documents(), item)).toList(),
                report.changeSet(), Previews.orNull(rejections));
    }

    static ConfigFileList files(FileDocuments.Reading reading) {
        return new ConfigFileList(
                reading.documents().stream().map(one -> new ConfigFileDocument(one.entry(), one.item(),
                        ConfigRecords.format(one.format()), one.content(), one.labels())).toList(),
                reading.rest().stream().map(item -> item(Map.of(), item)).toList());
    }

    static ConfigImportRun run(ImportRun run) {
        ConfigImportRun.Phase phase = switch (run.phase()) {
            case READING -> ConfigImportRun.Phase.READING;
            case STORING -> ConfigImportRun.Phase.STORING;
            case DONE -> ConfigImportRun.Phase.DONE;
            case FAILED -> ConfigImportRun.Phase.FAILED;
        };
        return new ConfigImportRun(run.name(), phase, run.done(), run.total(), run.updatedAt(), run.problem());
    }

    private static int count(ImportReport report, Outcome outcome) {
        return (int) report.count(outcome);
    }

    private static ConfigImportItem item(Map<String, ImportReport.Documents> shown, ImportedItem item) {
        ConfigImportItem.Outcome outcome = switch (item.outcome()) {
            case CREATED -> ConfigImportItem.Outcome.CREATED;
            case CHANGED -> ConfigImportItem.Outcome.CHANGED;
            case UNCHANGED -> ConfigImportItem.Outcome.UNCHANGED;
            case SKIPPED -> ConfigImportItem.Outcome.SKIPPED;
            case CONFLICT -> ConfigImportItem.Outcome.CONFLICT;
            case MALFORMED -> ConfigImportItem.Outcome.MALFORMED;
            case IGNORED -> ConfigImportItem.Outcome.IGNORED;
        };
        DocumentFormat format = item.format();
        ImportError flaw = item.flaw();
        ImportReport.Documents documents = flaw != null || item.name() == null
                ? null
                : shown.get(item.name());
        return new ConfigImportItem(item.entry(), item.name(), outcome,
                format == null ? null : ConfigRecords.format(format), item.encoding(), item.takenFor(), item.version(),
                flaw == null ? null : flaw.problem(), flaw == null ? null : flaw.expected(),
                flaw == null ? null : flaw.line(), flaw == null ? null : flaw.column(),
                documents == null ? null : documents.before(), documents == null ? null : documents.after());
    }
}
