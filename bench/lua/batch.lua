-- Batches of 100 puts, with the keys of put.lua and values of 9 bytes.
local here = debug.getinfo(1, "S").source:match("^@(.*/)") or "./"
dofile(here .. "keys.lua")

local SIZE = 100
wrk.headers["Content-Type"] = "application/json"

function request()
  local operations = {}
  local stride = math.floor(KEYS / SIZE)
  for i = 1, SIZE do
    -- A batch must not repeat a key, so each operation draws from its own part of them.
    local key = (i - 1) * stride + math.random(1, stride)
    operations[i] = string.format('{"op":"put","key":"key%d","value":"dmFsdWUx%04d"}', key, math.random(1, 1000))
  end
  return wrk.format("POST", "/v0/batch", nil, '{"operations":[' .. table.concat(operations, ",") .. "]}")
end
