-- haproxy_secrets.lua in redisha's templates/scripts/haproxy has the comments.


local CLIENT = "/usr/local/etc/haproxy/client.pem"


LOGINS = {}

local function read(path)
    local file = path and io.open(path, "rb")
    if not file then return nil end
    local text = file:read("a")
    file:close()
    return text
end

local function command(text)
    local socket = core.tcp()
    socket:settimeout(10)
    assert(socket:connect("unix@/run/haproxy/redisha.sock"))
    socket:send(text .. "\n")
    local answer = socket:receive("*a")
    socket:close()
    return answer or ""
end

local function say(text)
    io.stderr:write(text, "\n")
end


local function password_follower(variable, name)
    local current, earlier, sent = os.getenv(variable), {}, nil
    return current and function()
        local given = read("/run/redisha/passwords/" .. name) or current
        local usable = given == current or given:find("^%C+$")
        if usable and given ~= current then
            table.insert(earlier, {password = current, ends = os.time() + math.max(tonumber(os.getenv("REDISHA_OVERLAP")), SKEW)})
            current = given
            say("The checks of " .. name .. " have a new password")
        end
        if earlier[1] and earlier[1].ends < os.time() then table.remove(earlier, 1) end
        local user = name == "redis" and os.getenv("AUTH_USER") or "default"
        local function login(password)
            return ("*3\r\n$4\r\nAUTH\r\n$%d\r\n%s\r\n$%d\r\n%s\r\n"):format(#user, user, #password, password)
        end
        local commands = {login(current)}
        for _, each in ipairs(earlier) do table.insert(commands, login(each.password)) end
        LOGINS[name] = commands
        local logins = table.concat(commands)
        if logins ~= sent then
            local hex = logins:gsub(".", function(byte) return ("%02x"):format(byte:byte()) end)
            local answer = command("experimental-mode on; set var proc." .. variable .. " bin(" .. hex .. ")")
            assert(not answer:find("%S"), "HAProxy refuses 'set var'")
            sent = logins
        end
        assert(usable, "the password of " .. name .. " is empty or has a line break or another control character")
    end
end



local function stage(kind, path, text)
    local parts = {""}
    for block in text:gsub("\r", ""):gmatch("%-%-%-%-%-BEGIN.-%-END[^\n-]*%-%-%-%-%-") do
        if kind == "ca-file" and #parts[#parts] + #block > 14000 then table.insert(parts, "") end
        parts[#parts] = parts[#parts] .. block:gsub("\n%s*", "\n") .. "\n"
    end
    for number, part in ipairs(parts) do
        local answer = command((number == 1 and "set" or "add") .. " ssl " .. kind .. " " .. path .. " <<\n" .. part)
        assert(answer:find("ransaction [cu]"), path .. ": " .. answer:match("[^\n]*"))
    end
    return command("show ssl " .. kind .. " *" .. path)
end

local function time_of(description, field)
    local month, day, clock, year = description:match(field .. ": (%a+) +(%d+) (%S+) (%d+)")
    return ("%s-%02d-%02d %s"):format(year, (("JanFebMarAprMayJunJulAugSepOctNovDec"):find(month) + 2) // 3, day, clock)
end

local function check(certificate, authorities)
    local now = os.date("!%Y-%m-%d %H:%M:%S")
    assert(time_of(certificate, "notBefore") <= now and now < time_of(certificate, "notAfter"), "the certificate is not valid now")
    for issuer in certificate:gmatch("Issuer: ([^\n]*\n)") do
        if not authorities or authorities:find("Subject: " .. issuer, 1, true) then return end
    end
    assert(not authorities, "the certificate is not from the CA beside it")
end

local has_new_ca = false



local function commit(kind, path)
    if kind == "cert" and has_new_ca and command("show ssl cert " .. path):find("Status: Unused") then
        say("This version of HAProxy cannot load a certificate after a new CA, so its container restarts")
        core.sleep(core.now().usec % (SKEW // 3))
        os.exit(1)
    end
    local answer = command("commit ssl " .. kind .. " " .. path)
    assert(answer:find("Success"), answer)
    has_new_ca = has_new_ca or kind == "ca-file"
    say("Loaded " .. path)
end


local function offer(paths, texts, loaded)
    local done, problem = pcall(function()
        local described = {}
        for kind, path in pairs(paths) do described[kind] = stage(kind, path, texts[kind] or "") end
        if described.cert then check(described.cert, described["ca-file"]) end
        for _, kind in ipairs(loaded and {"cert", "ca-file"} or {}) do
            if texts[kind] ~= loaded[kind] then commit(kind, paths[kind]) end
        end
    end)
    for kind, path in pairs(paths) do command("abort ssl " .. kind .. " " .. path) end
    return done, problem
end

local function file_follower(kind, path)
    local loaded = read(path)
    return loaded and function()
        local given = read(path) or loaded
        if given ~= loaded then
            assert(offer({[kind] = path}, {[kind] = given}, {}))
            loaded = given
        end
    end
end


local function answers(kind, address, options)
    local server = "lua_to_" .. kind .. "/trial"
    local remove = ("disable server NAME; shutdown sessions server NAME; del server NAME"):gsub("NAME", server)
    local added = command(("add server %s %s weight 0 ssl verify required %s"):format(server, address, options))
    local answer
    if added:find("New server registered") then
        command("enable server " .. server)
        local socket = core.tcp()
        socket:settimeout(3)
        if socket:connect("unix@/run/haproxy/" .. kind .. "_trial.sock") and socket:send("QUIT\r\n") then answer = socket:receive("*l") end
        socket:close()
    end

    core.sleep(1)
    command(remove)
    assert(added:find("New server registered"), added)
    return answer and answer:find("^[+-]")
end

local function any_member_answers(kind, options)
    local servers = core.backends["lua_to_" .. kind].servers
    for index = 0, tonumber(os.getenv("REDISHA_MEMBERS")) - 1 do
        local address = servers["R" .. index]:get_addr()
        if address:find(":%d+$") and answers(kind, address, options) then return true end
    end
    return false
end



local function try_on_members(texts)
    local copies = {cert = "trial.pem", ["ca-file"] = texts["ca-file"] and "trial-ca.pem"}
    local options = "crt " .. copies.cert .. " ca-file " .. (copies["ca-file"] or "@system-ca")
    local done, problem = pcall(function()
        for kind, name in pairs(copies) do
            command("new ssl " .. kind .. " " .. name)
            stage(kind, name, texts[kind])
            local answer = command("commit ssl " .. kind .. " " .. name)
            assert(answer:find("Success"), answer)
        end
        for _, kind in ipairs({"redis", "sentinel"}) do
            assert(not os.getenv("REDISHA_TRIES_" .. kind:upper()) or any_member_answers(kind, options),
                "no " .. kind .. " of the members can be reached with the new certificate and CA; see the log of their split-brain-fix")
        end
    end)
    for kind, name in pairs(copies) do command(("abort ssl %s %s; del ssl %s %s"):format(kind, name, kind, name)) end
    return done, problem
end


local function members_follower(certificate, key, ca)
    local paths = {cert = CLIENT, ["ca-file"] = ca}
    local loaded = {cert = read(CLIENT), ["ca-file"] = read(ca)}
    local old, new, since = loaded, loaded, 0
    local next_trial, refusal = 0, nil
    local function differs(one, other) return one.cert ~= other.cert or one["ca-file"] ~= other["ca-file"] end
    return certificate and function()
        local given = {cert = (read(certificate) or "") .. "\n" .. (read(key) or ""), ["ca-file"] = read(ca)}
        if differs(given, new) then
            assert(offer(paths, given))
            old, new, since, next_trial = loaded, given, os.time(), 0
        end
        local step, age = new, os.time() - since
        if age < 2 * SKEW and old.cert ~= new.cert and old["ca-file"] ~= new["ca-file"] then
            step = {cert = age < SKEW and offer(paths, old) and old.cert or new.cert, ["ca-file"] = old["ca-file"] .. new["ca-file"]}
        end
        if differs(step, loaded) then
            if not refusal or os.time() >= next_trial then
                refusal = select(2, try_on_members(step))
                next_trial = os.time() + SKEW // 6
            end
            assert(not refusal, refusal)
            local shown = os.getenv("REDISHA_SHOWS_CERT") and loaded.cert or step.cert
            assert(offer(paths, step, {cert = shown, ["ca-file"] = loaded["ca-file"]}))
            loaded = step
        end
    end
end

local followers = {
    redis = password_follower("AUTH", "redis"),
    sentinel = password_follower("SENTINELAUTH", "sentinel"),
    members = members_follower(os.getenv("REDISHA_CERT"), os.getenv("REDISHA_KEY"), os.getenv("REDISHA_CA")),
    front = file_follower("cert", os.getenv("REDISHA_FRONT_CERT")),
    clients = file_follower("ca-file", os.getenv("REDISHA_FRONT_CA")),
}

core.register_task(function()
    local problems = {}
    while true do
        for _, name in ipairs({"redis", "sentinel", "front", "clients", "members"}) do
            local problem = followers[name] and select(2, pcall(followers[name]))
            if problem and problem ~= problems[name] then
                say("A changed Secret is not loaded, and what it had before stays in use: " .. problem:gsub("%S+%.lua:%d+: ", ""))
            end
            problems[name] = problem
        end
        core.sleep(2)
    end
end)
