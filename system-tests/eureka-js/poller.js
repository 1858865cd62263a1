// eureka-js-client with deltas. For each service name on its input it polls once, in place of every 30 seconds,
// and prints the ports in both of its caches.
const { createInterface } = require('node:readline');
const { Eureka } = require('eureka-js-client');

const client = new Eureka({
  shouldUseDelta: true,
  logger: { error: console.error, warn: console.error, info() {}, debug() {} },
  eureka: { serviceUrls: { default: [process.argv[2]] }, registerWithEureka: false },
});

const ports = (instances) => instances.map((instance) => instance.port.$).sort().join(' ');

createInterface({ input: process.stdin }).on('line', (service) => client.fetchRegistry((error) => console.log(
  error?.message ?? `app ${ports(client.getInstancesByAppId(service))}, vip ${ports(client.getInstancesByVipAddress(service))}`)));
