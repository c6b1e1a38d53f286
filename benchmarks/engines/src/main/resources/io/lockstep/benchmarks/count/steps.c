/*
 * The native half of InstructionCounter. While the x86 trap flag is set, the kernel sends its thread SIGTRAP after each
 * instruction. That needs no hardware counters, which virtual machines often hide.
 */
#define _GNU_SOURCE
#include <signal.h>
#include <ucontext.h>

#define NATIVE(name) Java_io_lockstep_benchmarks_count_InstructionCounter_##name
#define SET_TRAP_FLAG "pushfq; orq $0x100, (%%rsp); popfq;"
#define CLEAR_TRAP_FLAG "pushfq; andq $~0x100, (%%rsp); popfq;"
#define KEPT_STEPS (1 << 24)

static long addresses[KEPT_STEPS];
static volatile long step_count;

static void on_trap(int number, siginfo_t *info, void *context)
{
    const long address = ((ucontext_t *)context)->uc_mcontext.gregs[REG_RIP];

    /* A string instruction traps at each repetition, and counts once. */
    if (0 == step_count || address != addresses[(step_count - 1) % KEPT_STEPS])
    {
        addresses[step_count++ % KEPT_STEPS] = address;
    }
}

void NATIVE(reset)(void)
{
    const struct sigaction action = {.sa_sigaction = on_trap, .sa_flags = SA_SIGINFO};

    sigaction(SIGTRAP, &action, 0);
    step_count = 0;
}

void NATIVE(begin)(void *env, void *type, unsigned char is_counting)
{
    if (is_counting)
    {
        __asm__ volatile(SET_TRAP_FLAG ::: "cc", "memory");
    }
}

void NATIVE(end)(void)
{
    __asm__ volatile(CLEAR_TRAP_FLAG ::: "cc", "memory");
}

/* Runs two instructions in each turn. */
void NATIVE(spin)(void *env, void *type, int turns)
{
    __asm__ volatile(SET_TRAP_FLAG "1: decl %0; jnz 1b;" CLEAR_TRAP_FLAG : "+r"(turns) :: "cc", "memory");
}

long NATIVE(count)(void)
{
    return step_count;
}

long NATIVE(address)(void *env, void *type, long step)
{
    return addresses[step % KEPT_STEPS];
}
