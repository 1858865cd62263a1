package dev.roster.server.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.cluster.BackupContents;
import dev.roster.api.cluster.ClusterStatus;
import dev.roster.api.cluster.ClusterUsage;
import dev.roster.api.cluster.LeaseStatus;
import dev.roster.server.ServerTest;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.store.DataVersion;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;

class ClusterApiTest extends ServerTest {

    @Test
    void tellsHowTheClusterLooks() {
        HttpResponse<String> response = send(asAdmin("/api/v1/cluster"));

        ClusterStatus status = read(response, ClusterStatus.class);
        assertThat(status.members()).extracting(ClusterStatus.Member::stalled).containsExactly(false);
        assertThat(status.member()).isEqualTo("member-1");
        assertThat(status.leader()).isEqualTo("member-1");
        assertThat(status.revision()).isPositive();
        assertThat(status.dataVersion()).isEqualTo(DataVersion.NEWEST.number());
        assertThat(status.finalized()).isTrue();
        assertThat(status.members()).singleElement().satisfies(member -> {
            assertThat(member.id()).isEqualTo("member-1");
            assertThat(member.reachable()).isTrue();
        });
    }

    @Test
    void tellsHowLeasesAreJudgedAndLetsThemGo() {
        LeaseStatus status = read(send(asAdmin("/api/v1/cluster/leases")), LeaseStatus.class);
        LeaseStatus released = read(send(json(asAdmin("/api/v1/cluster/leases/release"), "POST", "")),
                LeaseStatus.class);

        assertThat(status.heldBack()).isFalse();
        assertThat(status.heldFor()).isZero();
        assertThat(released.heldBack()).isFalse();
    }

    @Test
    void letsOnlyAnAdminReleaseLeases() {
        assertThat(send(json(get("/api/v1/cluster/leases/release"), "POST", "")).statusCode()).isEqualTo(401);
    }

    @Test
    void addsAndRemovesALearner() {
        HttpResponse<String> added = send(json(asAdmin("/api/v1/cluster/members"), "POST", "{\"id\": \"member-2\"}"));

        assertThat(added.statusCode()).isEqualTo(201);
        ClusterStatus status = read(added, ClusterStatus.class);
        assertThat(status.cluster()).isNotNull();
        assertThat(status.members()).extracting(ClusterStatus.Member::id).containsExactly("member-1", "member-2");
        assertThat(status.members().getLast().voter()).isFalse();
        assertThat(status.members().getLast().address()).isNull();
        assertThat(refusal(send(json(asAdmin("/api/v1/cluster/members"), "POST", "{\"id\": \"member-2\"}")))).isEqualTo(
                "409 conflict");
        assertThat(refusal(send(json(asAdmin("/api/v1/cluster/members/member-2/promote"), "POST", ""))))
                .isEqualTo("409 conflict");
        assertThat(refusal(send(json(asAdmin("/api/v1/cluster/members/member-1/rebuild"), "POST", ""))))
                .isEqualTo("409 conflict");
        assertThat(refusal(send(json(asAdmin("/api/v1/cluster/members/member-3/rebuild"), "POST", ""))))
                .isEqualTo("404 member-not-found");
        assertThat(refusal(send(json(asAdmin("/api/v1/cluster/leader"), "PUT", "{\"id\": \"member-2\"}"))))
                .isEqualTo("404 member-not-found");

        ClusterStatus after = read(send(asAdmin("/api/v1/cluster/members/member-2").DELETE()), ClusterStatus.class);

        assertThat(after.members()).extracting(ClusterStatus.Member::id).containsExactly("member-1");
    }

    @Test
    void refusesMembersThatCanNotBe() {
        assertThat(refusal(send(json(asAdmin("/api/v1/cluster/members"), "POST", "{\"id\": \"M 2\"}"))))
                .isEqualTo("400 invalid-argument");
        assertThat(refusal(send(json(asAdmin("/api/v1/cluster/members"), "POST", "{}"))))
                .isEqualTo("400 invalid-argument");
        assertThat(refusal(send(asAdmin("/api/v1/cluster/members/member-9").DELETE())))
                .isEqualTo("404 member-not-found");
        assertThat(refusal(send(asAdmin("/api/v1/cluster/members/member-1").DELETE()))).isEqualTo("409 conflict");
        assertThat(refusal(send(json(asAdmin("/api/v1/cluster/leader"), "PUT", "{\"id\": \"member-1\"}"))))
                .isEqualTo("409 conflict");
        assertThat(send(get("/api/v1/cluster/members/member-1").DELETE()).statusCode()).isEqualTo(401);
    }

    @Test
    void tellsHowNearMembersAreToTheirLimits() {
        ClusterUsage usage = read(send(asAdmin("/api/v1/cluster/usage")), ClusterUsage.class);

        assertThat(usage.members()).singleElement().satisfies(member -> {
            assertThat(member.behind()).isZero();
            assertThat(member.heapBytes()).isBetween(1L, member.maxHeapBytes());
            assertThat(member.stateBytes()).isBetween(1L, member.maxStateBytes());
            assertThat(member.streams()).isLessThan(member.maxStreams());
            assertThat(member.diskFreeBytes()).isPositive();
            assertThat(member.diskFull()).isFalse();
        });
    }

    @Test
    void tellsWhatABackupHoldsBesideWhatItWouldReplace() throws Exception {
        byte[] before = backup();
        String here = "/api/v1/namespaces/inspected";
        send(json(asAdmin(here + "/configs/orders"), "PUT", "{\"format\":\"yaml\",\"content\":\"a: 1\"}"));
        send(json(asAdmin(here + "/services/orders/instances/a"), "PUT",
                "{\"host\":\"127.0.0.1\",\"port\":80,\"persistent\":true}"));

        BackupContents contents = read(inspect(before), BackupContents.class);

        assertThat(contents.origin()).isEqualTo("member-1");
        assertThat(contents.hasCaller()).isTrue();
        assertThat(contents.inBackup().users()).isPositive().isEqualTo(contents.inCluster().users());
        assertThat(contents.inCluster().items()).isEqualTo(contents.inBackup().items() + 1);
        assertThat(contents.inCluster().services()).isPositive();
        assertThat(contents.inCluster().instances()).isPositive();
    }

    @Test
    void refusesToInspectWhatIsNoWholeBackup() throws Exception {
        byte[] whole = backup();

        assertThat(problem(inspect(Arrays.copyOf(whole, whole.length - 1))).detail()).contains("cut short");
        assertThat(problem(inspect(new byte[3 << 20])).detail()).contains("is not a Roster backup");
    }

    @Test
    void doesNotCallABackupDoneThatItsCallerHasNotTaken(@Autowired BackupController controller) {
        HttpServletResponse hungUp = new HttpServletResponseWrapper(new MockHttpServletResponse()) {
            @Override
            public ServletOutputStream getOutputStream() throws IOException {
                throw new IOException("Broken pipe");
            }
        };

        assertThatThrownBy(() -> controller.backup(hungUp)).isInstanceOf(ProblemException.class)
                .hasMessageContaining("not download the whole backup");
    }

    private byte[] backup() throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(asAdmin("/api/v1/cluster/backup").build(), BodyHandlers.ofByteArray()).body();
        }
    }

    private HttpResponse<String> inspect(byte[] file) {
        return send(asAdmin("/api/v1/cluster/backup/inspection").header("Content-Type", "application/octet-stream")
                .POST(BodyPublishers.ofByteArray(file)));
    }

    private static String refusal(HttpResponse<String> response) {
        return response.statusCode() + " " + response.body().replaceAll("(?s).*\"code\" ?: ?\"([a-z-]+)\".*", "$1");
    }
}
