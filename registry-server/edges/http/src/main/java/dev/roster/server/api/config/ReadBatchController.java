package dev.roster.server.api.config;

import dev.roster.api.config.ConfigRead;
import dev.roster.api.config.ConfigReadResults;
import dev.roster.api.config.ConfigReadsRequest;
import dev.roster.server.feed.ReadFence;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.security.Role;
import dev.roster.server.web.NotAudited;
import dev.roster.server.web.ReadBatches;
import dev.roster.server.web.ReadOptions;
import dev.roster.server.web.RequiresRole;
import dev.roster.server.web.RespondsWith;
import dev.roster.server.web.RevisionHeader;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Reads and checks many items in one request. */
@RestController
final class ReadBatchController {
    private final ReadBatches batches;
    private final ReadFence fence;

    ReadBatchController(ReadBatches batches, ReadFence fence) {
        this.fence = fence;
        this.batches = batches;
    }

    @PostMapping(path = "/api/v1/namespaces/{namespace}/config-reads", consumes = MediaType.APPLICATION_JSON_VALUE)
    @RequiresRole(Role.READER)
    @NotAudited(because = "it changes nothing")
    @RespondsWith(ConfigReadResults.class)
    void read(@PathVariable String namespace, @RequestBody ConfigReadsRequest batch, ReadOptions options,
            HttpServletRequest request,
            HttpServletResponse response) throws Exception {
        List<ConfigRead> reads = batch.reads();
        if (reads == null || reads.isEmpty() || reads.size() > ConfigReadsRequest.MAX_READS) {
            throw ProblemException.invalidArgument("reads", null, "1 to " + ConfigReadsRequest.MAX_READS + " reads");
        }
        RevisionHeader.set(response, fence.await(options.linearizable(), options.minRevision()));
        response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        batches.respond(namespace, reads, request, response);
    }
}
