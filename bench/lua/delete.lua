-- DELETE of random keys.
local here = debug.getinfo(1, "S").source:match("^@(.*/)") or "./"
dofile(here .. "keys.lua")

function request()
  return wrk.format("DELETE", random_path())
end
