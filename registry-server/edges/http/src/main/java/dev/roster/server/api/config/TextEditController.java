package dev.roster.server.api.config;

import dev.roster.api.config.EditedText;
import dev.roster.api.config.TextEditRequest;
import dev.roster.server.api.wire.ConfigRecords;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.edit.DraftMerge;
import dev.roster.server.config.edit.ValueReplacement;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.rollout.flags.FlagTexts;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.web.Heavy;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.RequiresRole;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Edits a text that the caller sends, so that clients need no editor of their own. */
@RestController
final class TextEditController {

    @PostMapping(path = "/api/v1/namespaces/{namespace}/configs/{item}/text-edits", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.READER)
    @Heavy
    @NotAudited(because = "nothing is published")
    ResponseEntity<EditedText> edit(Caller caller, @PathVariable String namespace, @PathVariable String item,
            @RequestBody TextEditRequest request) {
        caller.require(Role.READER, ConfigController.key(namespace, item).place());
        DocumentFormat format = ConfigRecords.format(required("format", request.format()));
        String content = text("content", request.content());
        List<Record> edits = Stream.<Record>of(request.replace(), request.merge(), request.flags())
                .filter(Objects::nonNull).toList();
        return ResponseEntity.ok().header(HttpHeaders.CACHE_CONTROL, "no-store")
                .body(switch (edits.size() == 1 ? edits.getFirst() : request) {
                    case TextEditRequest.Replace replace -> edited(replacement(format, replace).in(content));
                    case TextEditRequest.Merge merge -> merge(format, content, merge);
                    case TextEditRequest.Flags flags -> flags(format, content, flags);
                    default -> throw ProblemException.invalidArgument("body", edits.size() + " edits",
                            "one of replace, merge, flags");
                });
    }

    private static EditedText merge(DocumentFormat format, String content, TextEditRequest.Merge merge) {
        DraftMerge result = DraftMerge.of(format, text("merge.base", merge.base()), content,
                text("merge.theirs", merge.theirs()));
        return new EditedText(result.text(), result.conflicts(), 0, List.of());
    }

    private static EditedText flags(DocumentFormat format, String content, TextEditRequest.Flags flags) {
        return new EditedText(FlagTexts.edit(format, content, required("flags.path", flags.path()),
                flags.json() == null ? null : text("flags.json", flags.json())), 0, 0, List.of());
    }

    static ValueReplacement replacement(DocumentFormat format, TextEditRequest.Replace replace) {
        return new ValueReplacement(format, required("replace.value", replace.value()),
                required("replace.with", replace.with()), Boolean.TRUE.equals(replace.inside()));
    }

    static EditedText edited(ValueReplacement.Result result) {
        return new EditedText(result.content(), 0, result.count(), result.places().stream()
                .map(place -> new EditedText.Place(place.line(), place.left(), place.right())).toList());
    }

    private static String text(String field, @Nullable String text) {
        if (required(field, text).length() > ChangePlan.MAX_CONTENT_BYTES) {
            throw ProblemException.invalidArgument(field, null, "a text that an item can hold");
        }
        return required(field, text);
    }

    static <T> T required(String field, @Nullable T value) {
        if (value == null) {
            throw ProblemException.invalidArgument(field, null, "a value");
        }
        return value;
    }
}
