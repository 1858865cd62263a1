# Written by Roster. Change the template, not this file.
upstream orders {
<#list service("orders") as instance>
    server ${instance.address} weight=${instance.share};
<#else>
    <#-- Comes with "when-empty: render": nginx wants a server in each upstream, and then answers 502. -->
    server 127.0.0.1:1 down;
</#list>
}
