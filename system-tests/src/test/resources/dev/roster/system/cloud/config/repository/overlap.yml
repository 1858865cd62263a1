level.org.shop: debug
level.org: info
