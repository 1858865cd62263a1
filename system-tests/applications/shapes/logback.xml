<!-- Thousands of rejected versions and failed starts would bury the findings. -->
<configuration>
    <root level="OFF"/>
</configuration>
