module.exports = { ...require('akka-kv'), ...require('akka-kv/keyv') };
