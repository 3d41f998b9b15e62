-- How the scripts follow changed Secrets. Run it from the root of the repository: lua5.3 src/test/resources/proxy/secrets.lua
package.path = "src/test/resources/proxy/?.lua"
local cases, new_server = require("cases"), require("servers")
local expect, settled = cases.expect, cases.settled

local PASSWORD, CLIENT = "/run/redisha/passwords/redis", "/usr/local/etc/haproxy/client.pem"
local SKEW = 180000

-- The clock stands in January 2027.
local VALID = { expired = { 2020, 2026 }, early = { 2028, 2030 } }

local function pem(kind, name) return ("-----BEGIN %s-----\n%s\n-----END %s-----\n"):format(kind, name, kind) end

local function certificate(name) return pem("CERTIFICATE", name) end

-- The names in a file, such as "first key".
local function names_in(text) return (text:gsub("%-%-%-%-%-[^\n]*", ""):gsub("%s+", " "):match("^ ?(.-) ?$")) end

-- The commands for certificates. 'loaded' gets what is committed, and the members show the certificate 'shown'.
local function with_certificates(settings, files)
    local world, staged = settled(settings, files), {}
    world.loaded, world.shown, world.servers.redis_trial = {}, "first", new_server({ role = "master" })
    function world.on_command(text)
        local verb, path, rest = text:match("^(%a+) ssl %S+ %*?([^%s;]+)(.*)")
        if verb == "set" then
            staged[path] = names_in(rest:gsub("<<", ""))
            return "Transaction created"
        elseif verb == "show" then
            local years = VALID[(staged[path] or ""):match("%a*")] or { 2020, 2030 }
            return ("Status: %s\nnotBefore: Feb  1 00:00:00 %d GMT\nnotAfter: Feb  1 00:00:00 %d GMT\n"):format(world.status or "Used", table.unpack(years))
        elseif verb == "commit" and staged[path]:find("broken") then
            return "inconsistencies between private key and certificate"
        elseif verb == "commit" then
            world.loaded[path] = staged[path]
            return "Success!"
        end
        return text:find("^get var") and "proc.shown: type=str value=<" .. world.shown .. ">" or "New server registered."
    end
    return world
end

local function with_members_certificate()
    return with_certificates(
        { REDISHA_CERT = "crt", REDISHA_KEY = "key", REDISHA_CA = "ca", REDISHA_TRIES_REDIS = "yes", REDISHA_SHOWS_CERT = "yes", REDISHA_FRONT_COPY = "front" },
        { crt = certificate("first"), key = pem("KEY", "key"), ca = certificate("old"), [CLIENT] = certificate("first") .. "\n" .. pem("KEY", "key") })
end

local function logins(world) return (world.variables.AUTH:gsub("%*3\r\n%$4\r\nAUTH\r\n%$%d+\r\n", " "):gsub("\r\n%$%d+\r\n", ":"):gsub("\r\n", "")) end

local all = {}

all["the checks send the old password beside the new one for the overlap"] = function()
    local world = settled({ AUTH = "old-secret" })
    expect(logins(world), " default:old-secret")
    world.files[PASSWORD] = "new-secret"
    world:pass(899000)
    expect(logins(world), " default:new-secret default:old-secret")
    world:pass(7000)
    expect(logins(world), " default:new-secret")
    expect(world.log:find("secret"), nil)
end

all["a short overlap still lasts until all members can have the Secret"] = function()
    local world = settled({ AUTH = "old-secret", AUTH_USER = "redisha", REDISHA_OVERLAP = "1" })
    world.files[PASSWORD] = "new-secret"
    world:pass(SKEW)
    expect(logins(world), " redisha:new-secret redisha:old-secret")
end

all["the listeners reach members with either password"] = function()
    local world = settled({ AUTH = "old-secret" })
    world.files[PASSWORD], world.R1.password = "new-secret", "new-secret"
    world:pass(2500)
    world.R0:close_connections()
    world.R1:close_connections()
    world:pass(500)
    expect(#world.R0:subscribers("redisha:hand-over") + #world.R1:subscribers("redisha:hand-over"), 2)
end

all["a password that cannot be used changes nothing"] = function()
    for _, broken in ipairs({ "", "line-secret\n", "tab\t-secret" }) do
        local world = settled({ AUTH = "old-secret" })
        world.files[PASSWORD] = broken
        world:pass(5000)
        expect(logins(world), " default:old-secret")
        expect(select(2, world.log:gsub("is not loaded", "")), 1)
        expect(world.log:find("secret"), nil)
    end
end

all["a new password that HAProxy has refused is set again"] = function()
    local world = settled({ AUTH = "old-secret" })
    world.files[PASSWORD], world.refuses_variables = "new-secret", true
    world:pass(2500)
    world.refuses_variables = false
    world:pass(2500)
    expect(logins(world), " default:new-secret default:old-secret")
end

all["clients get a renewed certificate only if it is valid now and HAProxy takes it"] = function()
    local world = with_certificates({ REDISHA_FRONT_CERT = "front" }, { front = certificate("first") })
    for _, name in ipairs({ "expired", "early", "broken" }) do
        world.files.front = certificate(name)
        world:pass(2500)
        expect(world.loaded.front, nil)
    end
    expect(world.log:find("Loaded"), nil)
    world.files.front = certificate("second")
    world:pass(2500)
    expect(world.loaded.front, "second")
end

all["a CA of clients that is taken out of the Secret counts no more"] = function()
    local world = with_certificates({ REDISHA_FRONT_CA = "clients" }, { clients = certificate("kept") .. certificate("revoked") })
    world.files.clients = certificate("kept")
    world:pass(2500)
    expect(world.loaded.clients, "kept")
end

all["the members' certificate changes when the master has changed it, and only if a trial works"] = function()
    local world = with_members_certificate()
    world.files.crt = certificate("second")
    world:pass(5000)
    expect(world.loaded[CLIENT], nil)
    world.shown, world.servers.redis_trial.is_down = "second", true
    world:pass(5000)
    expect(world.loaded[CLIENT], nil)
    world.servers.redis_trial.is_down = false
    world:pass(5000)
    expect(world.loaded[CLIENT], "second key")
    expect(world.loaded.front, "second key")
end

all["it does not change to one that has expired"] = function()
    local world = with_members_certificate()
    world.files.crt, world.shown = certificate("expired"), "expired"
    world:pass(5000)
    expect(world.loaded[CLIENT], nil)
end

all["a new CA is trusted at once, stands first when the master shows its certificate, and is the only one in the end"] = function()
    local world = with_members_certificate()
    world.files.crt, world.files.ca = certificate("second"), certificate("new")
    world:pass(2500)
    expect(world.loaded.ca, "old new")
    world.shown = "second"
    world:pass(200)
    expect(world.loaded.ca, "new old")
    world:pass(SKEW - 2000)
    expect(world.loaded.ca, "new old")
    world:pass(6000)
    expect(world.loaded.ca, "new")
end

all["a CA with which no member can be reached is not loaded"] = function()
    local world = with_members_certificate()
    world.files.ca, world.servers.redis_trial.is_down = certificate("wrong"), true
    world:pass(SKEW)
    expect(world.loaded.ca, nil)
end

all["an HAProxy that would lose track of its certificate after a new CA ends instead"] = function()
    local world = with_members_certificate()
    world.files.crt, world.files.ca, world.shown, world.status = certificate("second"), certificate("new"), "second", "Unused"
    world:pass(SKEW // 3 + 5000)
    expect(world.has_exited, true)
    expect(world.loaded[CLIENT], nil)
end

cases.run(all)
