-- Accepts connections only while there are buffers for them. The others wait in the kernel's accept queue.
-- HAProxy drops requests when it reaches tune.buffers.limit. A fixed maxconn cannot prevent that, because an idle
-- WebSocket needs no buffer, and a slow HTTP/2 download needs more than 30.
local BUFFER_BYTES = 73728
local BUDGET = tonumber(os.getenv("PROXY_BUFFERS")) * 3 / 4
local CONTROL = "abns@" .. os.getenv("PROXY_ROOT")
local INTERVAL_MILLIS = 100

-- A new connection does not use its buffers yet, so some are reserved for it. The reservation fades in about a second.
local RESERVED_BUFFERS = 16
local FADE = 0.9

local recent, previous, applied = 0, 0, ""

local function send(command)
    local socket = core.tcp()
    socket:settimeout(2)
    local reply = socket:connect(CONTROL) and socket:send(command .. "\n") and socket:receive("*l")
    socket:close()
    return reply == ""
end

local function adjust()
    local info = core.get_info()
    local open = info.CurrConns
    recent = math.max(0, recent * FADE + open - previous)
    previous = open

    local free = BUDGET - info.PoolUsed_bytes / BUFFER_BYTES
    local limit = free > 0 and open + math.max(0, math.ceil(free / RESERVED_BUFFERS - recent)) or 0
    -- 0 would remove the limit. "set maxconn frontend" is no alternative: it deadlocks HAProxy 2.6.12.
    local command = string.format("set maxconn global %d", math.max(1, math.min(limit, info.Hard_maxconn)))
    if command ~= applied then
        applied = ""
        if send(command) then
            applied = command
        end
    end
end

core.register_task(function()
    while core.get_info().Stopping == 0 do
        local succeeded, problem = pcall(adjust)
        if not succeeded then
            core.Warning("cannot adjust the connection limit: " .. tostring(problem))
        end
        core.msleep(INTERVAL_MILLIS)
    end
end)
