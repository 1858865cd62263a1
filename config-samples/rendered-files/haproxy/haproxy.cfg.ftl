# Written by Roster. Change the template, not this file.
defaults
    mode http
    timeout connect 5s
    timeout client 30s
    timeout server 30s

frontend web
    bind :8000
<#-- Each key below routes/ is a service, and its value the beginning of its paths. -->
<#list keys("routes/") as name, path>
    use_backend ${name} if { path_beg -- ${quote(path)} }
</#list>
<#list keys("routes/") as name, path>

backend ${name}
    balance roundrobin
    <#list service(name) as instance>
    server ${instance.id} ${instance.address} weight ${instance.share}
    </#list>
</#list>
