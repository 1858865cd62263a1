package dev.roster.server.api.config;

import dev.roster.api.config.ConfigCopyRequest;
import dev.roster.api.config.ConfigCopyRequest.Conflict;
import dev.roster.api.config.ConfigFileList;
import dev.roster.api.config.ConfigImportReport;
import dev.roster.api.config.ConfigImportRun;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.transfer.ConfigExports;
import dev.roster.server.config.transfer.ConfigImports;
import dev.roster.server.config.transfer.FileDocuments;
import dev.roster.server.config.transfer.FileLocation;
import dev.roster.server.config.transfer.ImportOptions;
import dev.roster.server.config.transfer.ImportOptions.ConflictChoice;
import dev.roster.server.config.transfer.ImportReport;
import dev.roster.server.config.transfer.ImportRuns;
import dev.roster.server.config.transfer.SearchPaths;
import dev.roster.server.config.transfer.SourceOptions;
import dev.roster.server.config.transfer.SourceOptions.ImportSource;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Audited;
import dev.roster.server.web.Batchable;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Imports, exports and copies items in bulk. */
@RestController
final class TransferController {
    private final ConfigImports imports;
    private final ConfigExports exports;
    private final FileDocuments files;
    private final ImportRuns runs;
    private final Previews previews;

    TransferController(ConfigImports imports, ConfigExports exports, FileDocuments files, ImportRuns runs,
            Previews previews) {
        this.files = files;
        this.previews = previews;
        this.imports = imports;
        this.exports = exports;
        this.runs = runs;
    }

    @PostMapping(path = "/api/v1/namespaces/{namespace}/config-imports", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited("config.import")
    ResponseEntity<ConfigImportReport> receive(Caller caller, @PathVariable String namespace,
            @RequestParam(required = false) @Nullable String id,
            @RequestParam(required = false) @Nullable String source,
            @RequestParam(required = false) @Nullable String format,
            @RequestParam(required = false) @Nullable String encoding,
            @RequestParam(defaultValue = "fail") String conflict, @RequestParam(defaultValue = "false") boolean preview,
            @RequestParam(defaultValue = "false") boolean skipMalformed,
            @RequestParam(defaultValue = "false") boolean keepExtensions,
            @RequestParam(required = false) @Nullable Boolean keepFolder,
            @RequestParam(required = false) @Nullable String environment,
            @RequestParam(defaultValue = SourceOptions.DEFAULT_PREFIX) String prefix,
            @RequestParam(required = false) @Nullable String dataKey,
            @RequestParam(required = false) @Nullable String searchPaths,
            @RequestParam(required = false) @Nullable String label,
            @RequestParam(required = false) @Nullable String folder,
            @RequestParam(required = false) @Nullable String file,
            @RequestParam(required = false) @Nullable String comment,
            @RequestParam(required = false) @Nullable String changeSet,
            @RequestParam(required = false) @Nullable String documentsOf,
            @RequestBody(required = false) byte @Nullable [] body) {
        NamespaceName where = new NamespaceName(namespace);
        SourceOptions said = new SourceOptions(
                source == null ? null : choice("source", source, ImportSource.values()),
                format == null ? null : choice("format", format, DocumentFormat.values()),
                encoding == null ? null : encoding(encoding), keepExtensions, keepFolder, environment, prefix, dataKey,
                searchPaths == null ? null : SearchPaths.of(searchPaths), label,
                new FileLocation(folder, file, false, null));
        ImportOptions options = new ImportOptions(said, choice("conflict", conflict, ConflictChoice.values()), preview,
                skipMalformed, comment).asChangeSet(changeSet).withDocumentsOf(documentsOf);
        nameInAudit(options);
        byte[] archive = body == null ? new byte[0] : body;
        return answer(caller, runs.run(caller, id, progress -> imports.run(caller, where, archive, options, progress)));
    }

    @PostMapping(path = "/api/v1/namespaces/{namespace}/config-files", consumes = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    @Batchable
    @RequiresRole(Role.READER)
    @Heavy
    @NotAudited(because = "it changes nothing")
    ConfigFileList read(Caller caller, @PathVariable String namespace,
            @RequestParam(required = false) @Nullable String folder,
            @RequestParam(defaultValue = "false") boolean selected,
            @RequestParam(required = false) @Nullable String item,
            @RequestParam(required = false) @Nullable String format,
            @RequestParam(required = false) @Nullable String encoding,
            @RequestParam(defaultValue = "false") boolean keepExtensions,
            @RequestParam(required = false) @Nullable Boolean keepFolder,
            @RequestParam(required = false) @Nullable String searchPaths,
            @RequestBody(required = false) byte @Nullable [] body) {
        SourceOptions said = new SourceOptions(selected ? ImportSource.FILES : null,
                format == null ? null : choice("format", format, DocumentFormat.values()),
                encoding == null ? null : encoding(encoding), keepExtensions, keepFolder, null,
                SourceOptions.DEFAULT_PREFIX, null,
                searchPaths == null ? null : SearchPaths.of(searchPaths), null,
                new FileLocation(folder, null, selected, item));
        return ImportRecords
                .files(files.read(caller, new NamespaceName(namespace), body == null ? new byte[0] : body, said));
    }

    @GetMapping("/api/v1/config-imports/{id}")
    @RequiresRole(value = Role.READER, anywhere = true)
    ConfigImportRun progress(Caller caller, @PathVariable String id) {
        return ImportRecords.run(runs.get(caller, id));
    }

    @PostMapping(path = "/api/v1/namespaces/{namespace}/config-copies", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.EDITOR)
    @Heavy
    @Audited("config.copy")
    ResponseEntity<ConfigImportReport> copy(Caller caller, @PathVariable String namespace,
            @RequestParam(required = false) @Nullable String documentsOf, @RequestBody ConfigCopyRequest request) {
        AuditContext.addToTarget("from", request.from());
        NamespaceName to = new NamespaceName(namespace);
        String from = request.from();
        if (from == null) {
            throw ProblemException.invalidArgument("from", null, "the name of a namespace");
        }
        NamespaceName source = new NamespaceName(from);
        ImportOptions options = new ImportOptions(SourceOptions.DEFAULT, choice(request.conflict()),
                Boolean.TRUE.equals(request.preview()), false, request.comment()).asChangeSet(request.changeSet())
                .withDocumentsOf(documentsOf);
        nameInAudit(options);
        return answer(caller, runs.run(caller, null, progress -> imports.copy(caller, source, to, options, progress)));
    }

    @GetMapping("/api/v1/namespaces/{namespace}/config-export")
    @RequiresRole(Role.READER)
    @Audited("config.export")
    void export(Caller caller, @PathVariable String namespace, HttpServletResponse response) throws IOException {
        NamespaceName where = new NamespaceName(namespace);
        ConfigExports.Export export = exports.begin(caller, where);
        RevisionHeader.set(response, export.revision());
        response.setContentType(MediaType.APPLICATION_OCTET_STREAM_VALUE);
        response.setHeader("Content-Disposition", "attachment; filename=\"" + where + ".zip\"");
        export.writeTo(response.getOutputStream());
    }

    /** A request that publishes nothing must not be audited as an import. */
    private static void nameInAudit(ImportOptions options) {
        if (options.preview()) {
            AuditContext.preview("config.preview");
        } else if (options.changeSet() != null) {
            AuditContext.rename("config.create-change-set");
        }
    }

    private ResponseEntity<ConfigImportReport> answer(Caller caller, ImportReport report) {
        return ResponseEntity.ok().header(RevisionHeader.NAME, Long.toString(report.revision()))
                .body(ImportRecords.report(report, previews.rejections(caller, ImportRecords.documents(report))));
    }

    private static ConflictChoice choice(ConfigCopyRequest.@Nullable Conflict conflict) {
        return switch (conflict) {
            case FAIL -> ConflictChoice.FAIL;
            case SKIP -> ConflictChoice.SKIP;
            case NEW_VERSION -> ConflictChoice.NEW_VERSION;
            case OVERWRITE -> ConflictChoice.OVERWRITE;
            case null -> ConflictChoice.FAIL;
        };
    }

    static Charset encoding(String name) {
        try {
            Charset charset = Charset.forName(name);
            if (charset.canEncode()) {
                return charset;
            }
        } catch (IllegalArgumentException e) {
            // Illegal or unsupported name: reported below.
        }
        throw ProblemException.invalidArgument("encoding", name,
                "the name of an encoding, such as windows-1252, GBK or UTF-16LE");
    }

    static <E extends Enum<E>> E choice(String field, String value, E[] choices) {
        return Arrays.stream(choices).filter(one -> name(one).equals(value)).findFirst()
                .orElseThrow(() -> ProblemException.invalidArgument(field, value, "one of "
                        + Arrays.stream(choices).map(TransferController::name).collect(Collectors.joining(", "))));
    }

    private static String name(Enum<?> choice) {
        return choice.name().toLowerCase(Locale.ROOT);
    }
}
