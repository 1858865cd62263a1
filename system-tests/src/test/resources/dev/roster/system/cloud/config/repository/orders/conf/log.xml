<log size="${pool.size}"/>
