# frozen_string_literal: true

# A worker and a producer of Sidekiq: jobs.rb HOST PORT. report.py describes the output.
require 'sidekiq/cli'

def now
  Process.clock_gettime(Process::CLOCK_REALTIME, :millisecond)
end

def record(part, start, result)
  $stdout.syswrite("sidekiq #{part}\t#{start}\t#{now}\t#{result.inspect.gsub(/\s/, ' ')}\n")
end

# Prints its number.
class Job
  include Sidekiq::Job
  sidekiq_options queue: "bench-#{now}"

  def perform(number)
    record('worker', now, number)
  end
end

def produce(number)
  sleep Integer(ENV.fetch('PAUSE_MS')) / 1000.0
  start = now
  Job.perform_async(number)
  record('producer', start, number)
rescue StandardError => e
  record('producer', start, e)
  retry
end

ENV['REDIS_URL'] = "redis://#{ARGV.join(':')}"
Sidekiq.logger.reopen($stderr)
fork do
  # Sidekiq demands a file to load, and this one is loaded already.
  $LOADED_FEATURES << File.expand_path(__FILE__)
  Sidekiq::CLI.instance.parse(['--require', File.expand_path(__FILE__), '--queue', Job.get_sidekiq_options['queue']])
  Sidekiq::CLI.instance.run
end
1.step { |number| produce(number) }
