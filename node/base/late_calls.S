/* late_calls: the stubs of late.h, for x86-64. late_list.sh makes their list. */
#include <cet.h>

    .set count, 0

.macro late_library file
    .section .rodata
    .set library, .
    .asciz "\file"
.endm

/* r10 and r11 carry no argument, and need not be kept. */
.macro late_function name
    .section .rodata
1:  .asciz "\name"
    .section .data.rel.ro
    .quad library, 1b
    .text
    .globl \name
    .hidden \name
    .type \name, @function
\name:
    _CET_ENDBR
    mov $count, %r11d
    jmp late_call
    .size \name, . - \name
    .set count, count + 1
.endm

    .section .data.rel.ro
    .balign 8
    .globl late_functions
late_functions:
#include "late_list.h"
    .section .data.rel.ro
    .quad 0, 0

    .bss
    .balign 4096
    .globl late_addresses, late_addresses_end
late_addresses:
    .zero 8 * count
    .balign 4096
late_addresses_end:

/* Jumps to function number r11, with the caller's registers and stack. */
    .text
late_call:
    .cfi_startproc
    lea late_addresses(%rip), %r10
    mov (%r10, %r11, 8), %r10
    test %r10, %r10
    jz 1f
    jmp *%r10
1:  sub $200, %rsp /* aligns the stack, too */
    .cfi_adjust_cfa_offset 200
    .set at, 0
    .irp register, xmm0, xmm1, xmm2, xmm3, xmm4, xmm5, xmm6, xmm7
    movaps %\register, at(%rsp)
    .set at, at + 16
    .endr
    .irp register, rdi, rsi, rdx, rcx, r8, r9, rax, r11
    mov %\register, at(%rsp)
    .set at, at + 8
    .endr
    mov %r11, %rdi
    call late_load@PLT
    .set at, 0
    .irp register, xmm0, xmm1, xmm2, xmm3, xmm4, xmm5, xmm6, xmm7
    movaps at(%rsp), %\register
    .set at, at + 16
    .endr
    .irp register, rdi, rsi, rdx, rcx, r8, r9, rax, r11
    mov at(%rsp), %\register
    .set at, at + 8
    .endr
    add $200, %rsp
    .cfi_adjust_cfa_offset -200
    jmp late_call
    .cfi_endproc

    .section .note.GNU-stack, "", @progbits
