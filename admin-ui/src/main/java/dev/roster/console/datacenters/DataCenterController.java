package dev.roster.console.datacenters;

import dev.roster.api.federation.DataCenterLink;
import dev.roster.api.federation.DataCenters;
import dev.roster.api.federation.FollowedDataCenter;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;

/** How the links to other data centers are. */
@Controller
class DataCenterController {

    @GetMapping("/console/datacenters")
    String show(Rights rights, Api api, Model model) {
        rights.requireEverywhere(Permission.READ_ALL);
        DataCenters centers = api.ask(ApiCall.get("/datacenters"), DataCenters.class);
        List<DataCenterLink> followed = centers.follows().stream().map(FollowedDataCenter::link).toList();
        List<DataCenterLink> links = Stream.concat(followed.stream(), centers.followers().stream()).toList();
        model.addAttribute("centers", centers).addAttribute("followed", followed).addAttribute("links", links.size())
                .addAttribute("unwell", links.stream()
                        .filter(link -> link.state() != DataCenterLink.State.CONNECTED || link.problem() != null)
                        .count());
        return "console/datacenters/datacenters";
    }
}
