# Written by Roster. Change the template, not this file.
<#-- The prefix keeps those who edit the item from setting PATH or LD_PRELOAD. -->
<#list properties("orders") as name, value>
ORDERS_${envName(name)}=${quote(value)}
</#list>
INVENTORY_ADDRESSES=${quote(service("inventory")?map(instance -> instance.address)?join(","))}
MAINTENANCE=${quote(key("flags/maintenance")!"false")}
