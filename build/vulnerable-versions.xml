<?xml version="1.0" encoding="UTF-8"?>
<!--
    Versions with published vulnerabilities, which the build refuses wherever they come from. An entry names what is excluded, what
    is known of it, and the page that says so. When an advisory is published: add it here, see the build fail, raise the version.
-->
<enforcer>
    <rules>
        <bannedDependencies>
            <message>This version has a published vulnerability: build/vulnerable-versions.xml says which.</message>
            <excludes>
                <!-- GHSA-rq4j-fc47-9698: https://github.com/netty/netty/issues/17430 -->
                <exclude>io.netty:netty-codec*:(,4.2.18.Final)</exclude>
                <!-- GHSA-p85m-gvr3-788c: https://github.com/github/advisory-database/pull/9403 -->
                <exclude>io.netty:netty-handler*:(,4.2.17.Final)</exclude>
                <!-- CVE-2026-19203: https://github.com/open-metadata/OpenMetadata/pull/33015 -->
                <exclude>org.eclipse.jetty:*:(,12.1.12)</exclude>
                <!-- CVE-2026-19204, the same page -->
                <exclude>org.eclipse.jetty.websocket:*:(,12.1.12)</exclude>
                <!-- CVE-2026-40988 and others: https://github.com/apache/incubator-kie-kogito-runtimes/pull/4317
                     7.1.0 is replaced by 7.1.1: https://github.com/spring-projects/spring-boot/issues/51261 -->
                <exclude>org.springframework.security:*:(,7.1.1)</exclude>
                <!-- CVE-2026-41845 and others, the same page -->
                <exclude>org.springframework:spring-web*:(,7.0.8)</exclude>
                <exclude>org.springframework:spring-expression:(,7.0.8)</exclude>
                <!-- CVE-2026-40976: https://github.com/datahub-project/datahub/pull/17350 -->
                <exclude>org.springframework.boot:spring-boot:(,4.0.6)</exclude>
                <!-- CVE-2026-54512, CVE-2026-54513: https://github.com/networknt/json-schema-validator/issues/1262
                     CVE-2026-54515: https://github.com/github/advisory-database/pull/8700 -->
                <exclude>tools.jackson.core:jackson-databind:(,3.1.4)</exclude>
                <exclude>com.fasterxml.jackson.core:jackson-databind:(,2.21.5)</exclude>
                <!-- CVE-2026-59650, CVE-2026-58062 and others: https://github.com/apache/incubator-kie-issues/issues/2391 -->
                <exclude>org.bouncycastle:*:(,1.85)</exclude>
                <!-- CVE-2021-47621: https://github.com/classgraph/classgraph/pull/539 -->
                <exclude>io.github.classgraph:classgraph:(,4.8.112)</exclude>
                <!-- CVE-2023-2976: https://www.cvelogic.com/cve/CVE-2023-2976 -->
                <exclude>com.google.guava:guava:(,32.0.1)</exclude>
            </excludes>
            <!-- The ranges above are those of Spring Boot 4. The line of the starter for 3.5 has fixed releases of its own. -->
            <includes>
                <!-- The counterparts of 4.0.7 and 7.0.8: https://github.com/camunda/camunda/pull/55664 -->
                <include>org.springframework.boot:spring-boot:[3.5.15,3.6)</include>
                <include>org.springframework:spring-expression:[6.2.19,6.3)</include>
                <include>org.springframework:spring-web*:[6.2.19,6.3)</include>
                <!-- Comes with Spring Cloud. The page on Spring Security above names other modules only. -->
                <include>org.springframework.security:spring-security-crypto:[6.5.11,6.6)</include>
            </includes>
        </bannedDependencies>
    </rules>
</enforcer>
